import { mount } from '@vue/test-utils'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { defineComponent } from 'vue'
import { call, get } from '@/api/client'
import { closeLive, useLive, useLiveFor } from './useLive'
import { useLoad } from './useLoad'

class Stream {
  static readonly CLOSED = 2
  static opened: Stream[] = []
  readyState = 1
  onmessage?: (event: { data: string }) => void
  constructor() { Stream.opened.push(this) }
  close() { this.readyState = Stream.CLOSED }
  say(topic: string, ids?: string[]) { this.onmessage?.({ data: JSON.stringify({ topic, ids }) }) }
}

function turn(state: 'visible' | 'hidden') {
  vi.spyOn(document, 'visibilityState', 'get').mockReturnValue(state)
  document.dispatchEvent(new Event('visibilitychange'))
}
const show = (lookAgain: () => void) => mount(defineComponent(() => { useLive('orders', lookAgain); return () => null }))
const open = () => Stream.opened.filter(stream => stream.readyState !== Stream.CLOSED)

beforeEach(() => {
  vi.useFakeTimers()
  vi.stubGlobal('EventSource', Stream)
  Stream.opened = []
  turn('visible')
})
afterEach(() => {
  closeLive()
  vi.useRealTimers()
})

it('looks again once for several topics, and not for another', async () => {
  const lookAgain = vi.fn()
  const page = mount(defineComponent(() => { useLive(['orders', 'cases'], lookAgain); return () => null }))
  for (const [said, looks] of [[['clues'], 0], [['cases'], 1], [['orders', 'cases'], 2]] as const) {
    for (const topic of said) Stream.opened[0]!.say(topic)
    await vi.advanceTimersByTimeAsync(1_000)
    expect(lookAgain).toHaveBeenCalledTimes(looks)
  }
  page.unmount()
})

it('lets the page of one thing look again for what it names, and whenever that is in doubt', async () => {
  const lookAgain = vi.fn()
  const slowly = () => new Promise(resolve => setTimeout(resolve, 100, { id: 'c1', tasks: [{ id: 't1' }] }))
  const page = mount(defineComponent(() => { useLiveFor(useLoad(slowly), 'clues', lookAgain); return () => null }))
  // The first signal comes before the answer.
  for (const [ids, looks] of [[['c2'], 1], [['c2'], 1], [['c2', 'c1'], 2], [['t1'], 3], [undefined, 4]] as const) {
    Stream.opened[0]!.say('clues', ids && [...ids])
    await vi.advanceTimersByTimeAsync(1_000)
    expect(lookAgain).toHaveBeenCalledTimes(looks)
  }
  page.unmount()
})

it('holds no line while the tab is hidden, and looks at all again when it is shown', () => {
  const lookAgain = vi.fn()
  const page = show(lookAgain)
  Stream.opened[0]!.say('connected')
  vi.advanceTimersByTime(1_000)
  expect(lookAgain).not.toHaveBeenCalled()

  turn('hidden')
  expect(open()).toHaveLength(0)

  turn('visible')
  expect(open()).toHaveLength(1)
  open()[0]!.say('connected')
  vi.advanceTimersByTime(1_000)
  expect(lookAgain).toHaveBeenCalledTimes(1)
  page.unmount()
  expect(open()).toHaveLength(0)
})

it('opens no line for a tab that begins hidden', () => {
  turn('hidden')
  const page = show(() => {})
  expect(Stream.opened).toHaveLength(0)
  turn('visible')
  expect(open()).toHaveLength(1)
  page.unmount()
})

it('asks a busy house no faster than it answers, but at once after an act', async () => {
  // What other tests have sent a moment ago would count as a user's action.
  await vi.advanceTimersByTimeAsync(15_000)
  const asked: { unasked: boolean, answer: () => void }[] = []
  vi.stubGlobal('fetch', (request: Request) => new Promise(resolve => {
    asked.push({ unasked: request.headers.has('X-Unasked'), answer: () => resolve(new Response(null, { status: 204 })) })
  }))
  const parts = [show(() => void get('/api/inbox/counts')), show(() => void get('/api/inbox/counts'))]
  async function signal() {
    open()[0]!.say('orders')
    await vi.advanceTimersByTimeAsync(1_000)
  }
  async function answer(at: number) {
    asked[at]!.answer()
    await vi.advanceTimersByTimeAsync(0)
  }

  for (let times = 0; times < 5; times++) await signal()
  expect(asked).toHaveLength(1)
  for (const at of [0, 1, 2]) await answer(at)
  expect(asked.map(one => one.unasked)).toEqual([true, true, true])

  void call('DELETE', '/api/session')
  await answer(3)
  await signal()
  expect(asked.slice(4).map(one => one.unasked)).toEqual([false, false])
  parts.forEach(part => part.unmount())
})
