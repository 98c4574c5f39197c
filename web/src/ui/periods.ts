import { words } from '@/api/words'
import { dateText, DAY, monthDays, monthStart, today, toMillis, weekdayOf } from './format'

export type Period = Exclude<keyof typeof words.AnalysisPeriod, 'days'>

/** The period that an address names, if it is one. */
export const periodNamed = (text: string | undefined) => (Object.keys(words.AnalysisPeriod) as (Period | 'days')[]).find(key => key === text)

const later = (day: string, days: number) => dateText(toMillis(day) + days * DAY)

/** The days of a period as far as it has run. The server reckons saved questions alike, and `tests/periods.json` holds both to it. */
export function daysOfPeriod(period: Period, day = today()): { from: string, to: string } {
  const [year, month] = [Number(day.slice(0, 4)), Number(day.slice(5, 7)) - 1]
  const [monday, quarter] = [later(day, 1 - weekdayOf(day)), month - month % 3]
  const since = (first: number) => ({ from: monthStart(year, first), to: day })
  const months = (first: number, last: number) => ({ from: monthStart(year, first), to: monthDays(monthStart(year, last))[1] })
  return {
    thisWeek: { from: monday, to: day }, lastWeek: { from: later(monday, -7), to: later(monday, -1) },
    thisMonth: since(month), lastMonth: months(month - 1, month - 1),
    thisQuarter: since(quarter), lastQuarter: months(quarter - 3, quarter - 1),
    thisYear: since(0), lastYear: months(-12, -1),
    twelveMonths: since(month - 11),
  }[period]
}

/** The period on which statistics open. In January the new year has nothing to show yet. */
export const usualPeriod = (): Period => (today().slice(5, 7) === '01' ? 'twelveMonths' : 'thisYear')
export const usualDays = () => daysOfPeriod(usualPeriod())
/** The same for what is counted by calendar years. */
export const usualYear = () => Number(usualDays().from.slice(0, 4))
