import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { forgetAnswered, keyRequest } from './requestKeys'

beforeEach(() => { vi.useFakeTimers({ toFake: ['performance'] }) })
afterEach(() => { vi.useRealTimers() })

it('gives a double click one key, also where the first click is answered before the second', () => {
  const first = keyRequest('/api/clues', { text: '偷排' })
  expect(keyRequest('/api/clues', { text: '偷排' }).key).toBe(first.key)
  first.answered()
  vi.advanceTimersByTime(300)
  expect(keyRequest('/api/clues', { text: '偷排' }).key).toBe(first.key)
  vi.advanceTimersByTime(2000)
  expect(keyRequest('/api/clues', { text: '偷排' }).key).not.toBe(first.key)
})

it('keeps the key of a request that got no answer, whatever else is sent meanwhile', () => {
  const { key } = keyRequest('/api/complaints', { text: '异味' })
  expect(keyRequest('/api/complaints', { text: '噪声' }).key).not.toBe(key)
  vi.advanceTimersByTime(120_000)
  expect(keyRequest('/api/complaints', { text: '异味' }).key).toBe(key)
})

it('takes the same request for a new one after something else was written', () => {
  const follow = keyRequest('/api/follows', undefined)
  follow.answered()
  forgetAnswered()
  expect(keyRequest('/api/follows', undefined).key).not.toBe(follow.key)
})

it('asks about a likely duplicate once for both clicks, and again after the person has said no', async () => {
  const ask = vi.fn().mockRejectedValueOnce(new Error('no')).mockResolvedValue(undefined)
  await expect(keyRequest('/api/problems', {}).once(ask)).rejects.toThrow('no')
  await Promise.all([keyRequest('/api/problems', {}).once(ask), keyRequest('/api/problems', {}).once(ask)])
  expect(ask).toHaveBeenCalledTimes(2)
})
