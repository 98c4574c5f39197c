import { expect, it } from 'vitest'
import { toMillis } from '@/ui/format'
import { readView, spanOf, writeView } from './view'

it('a view comes back from its address as it was sent', () => {
  const view = {
    ...readView({}), outlets: ['a', 'b'], factors: ['a21002'], kind: 'minute' as const, hours: 0, percent: true,
    from: toMillis('2026-12-18 04:00'), until: toMillis('2026-12-18 14:00'),
    selection: [toMillis('2026-12-18 05:00'), toMillis('2026-12-18 06:00')] as [number, number],
  }
  expect(readView(writeView(view))).toEqual(view)
  expect(writeView(readView({ outlets: 'a' }))).toEqual({ outlets: 'a' })
})

it('addresses of before, with one outlet or one logger, still open', () => {
  expect(readView({ outlet: 'a', kind: 'realtime' })).toMatchObject({ outlets: ['a'], kind: 'realtime' })
  expect(readView({ monitor: 'm' })).toMatchObject({ outlets: [], monitor: 'm' })
})

it('a period up to now moves with the clock and begins on a whole hour', () => {
  const view = readView({ outlets: 'a' })
  const now = toMillis('2026-12-18 13:20')
  expect(spanOf(view, now)).toEqual([toMillis('2026-12-11 14:00'), now])
  expect(spanOf(view, now + 60_000)[1]).toBe(now + 60_000)
  expect(spanOf({ ...view, kind: 'day' }, now)[0]).toBe(toMillis('2026-12-12 00:00'))
})
