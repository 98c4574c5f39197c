import type { Schemas } from '@/api/served'
import { weekdayOf } from '@/ui/format'

export type CalendarFile = Schemas['ReadCalendarYearFile']
export type CalendarDay = Schemas['ReadCalendarDayView']
export type LoadedYear = Schemas['LoadCalendarYearLoaded']

/** A month as the page lays it out: weeks from Monday, empty places before the first and after the last day. */
export interface Month { number: number, weeks: (CalendarDay | undefined)[][] }

/** Lays the days of a year out by month and week. */
export function monthsOf(days: readonly CalendarDay[]): Month[] {
  return Array.from({ length: 12 }, (_, at) => {
    const monthDates = days.filter(day => Number(day.date.slice(5, 7)) === at + 1)
    const leadingBlanks = monthDates[0] ? weekdayOf(monthDates[0].date) - 1 : 0
    const places: (CalendarDay | undefined)[] = [...Array.from({ length: leadingBlanks }, () => undefined), ...monthDates]
    while (places.length % 7 > 0) places.push(undefined)
    return { number: at + 1, weeks: Array.from({ length: places.length / 7 }, (_week, week) => places.slice(week * 7, week * 7 + 7)) }
  })
}

/** The days of a year that turn from work to rest or back when its holidays and make-up workdays are replaced. */
export const changedDays = (days: readonly CalendarDay[], special: readonly Pick<CalendarDay, 'date' | 'workday'>[]) =>
  days.filter(day => day.workday !== (special.find(one => one.date === day.date)?.workday ?? weekdayOf(day.date) <= 5))

/** How a day is marked: a make-up workday, a named holiday, a plain weekend, or nothing. */
export function markOf(day: CalendarDay): 'makeup' | 'holiday' | 'weekend' | 'work' {
  const weekend = weekdayOf(day.date) > 5
  if (day.workday) return weekend ? 'makeup' : 'work'
  return day.name && day.name !== '周末' ? 'holiday' : 'weekend'
}
