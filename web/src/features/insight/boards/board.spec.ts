import { afterEach, expect, it, vi } from 'vitest'
import { joinCaveats, periodOf } from './board'

afterEach(() => { vi.useRealTimers() })

it('opens the yearly report on the year that has ended until January is over in Beijing', () => {
  const opened = (now: string, id: string) => {
    vi.setSystemTime(now)
    return periodOf({ id, period: 'thisYear' })
  }
  expect([opened('2027-01-31T15:59:00Z', 'yearly'), opened('2027-01-31T16:00:00Z', 'yearly'), opened('2027-01-15T00:00:00Z', 'summary')])
    .toEqual(['lastYear', 'thisYear', 'thisYear'])
})

it('says once what the notes on incomplete records share', () => {
  const note = (title: string, brief: string) => ({ title, note: `记录不全，${brief}。请注意。` })
  expect(joinCaveats([note('甲', '自3月起'), note('乙', '自5月起'), note('丙', '自3月起')])).toBe('记录不全，“甲”“丙”自3月起；“乙”自5月起。请注意。')
  expect(joinCaveats([])).toBe('')
})
