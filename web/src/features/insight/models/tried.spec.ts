import { afterEach, expect, it, vi } from 'vitest'
import { firstDay, pairsOf, pairsText } from './tried'

afterEach(() => { vi.useRealTimers() })

it('begins a tuning a week ahead and after the newest rule, and keeps a weight of nought in the address', () => {
  vi.setSystemTime('2027-01-10T10:00:00+08:00')
  expect(['2027-01-03', '2027-01-17'].map(firstDay)).toEqual(['2027-01-17', '2027-01-18'])
  expect(pairsText({ P02: 0.3, P03: undefined, P04: 0 })).toBe('P02:0.3,P04:0')
  expect([pairsOf('P02:0.3,P04:0'), pairsOf()]).toEqual([{ P02: 0.3, P04: 0 }, {}])
})
