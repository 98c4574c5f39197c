import { words } from '@/api/words'
import { dateText, DAY, monthDays, monthStart, today, toMillis, weekdayOf } from './format'

export type Period = Exclude<keyof typeof words.AnalysisPeriod, 'days'>

/** The period that an address names, if it is one. */
export const periodNamed = (text: string | undefined) => (Object.keys(words.AnalysisPeriod) as (Period | 'days')[]).find(key => key === text)

const addDays = (day: string, days: number) => dateText(toMillis(day) + days * DAY)

/** The days of a period, up to the given day. The server calculates the periods of saved questions in the same way, and `tests/periods.json` tests both. */
export function daysOfPeriod(period: Period, day = today()): { from: string, to: string } {
  const [year, month] = [Number(day.slice(0, 4)), Number(day.slice(5, 7)) - 1]
  const [monday, quarter] = [addDays(day, 1 - weekdayOf(day)), month - month % 3]
  const since = (first: number) => ({ from: monthStart(year, first), to: day })
  const months = (first: number, last: number) => ({ from: monthStart(year, first), to: monthDays(monthStart(year, last))[1] })
  return {
    thisWeek: { from: monday, to: day }, lastWeek: { from: addDays(monday, -7), to: addDays(monday, -1) },
    thisMonth: since(month), lastMonth: months(month - 1, month - 1),
    thisQuarter: since(quarter), lastQuarter: months(quarter - 3, quarter - 1),
    thisYear: since(0), lastYear: months(-12, -1),
    twelveMonths: since(month - 11),
  }[period]
}

/** The period on which statistics open. In January the new year has nothing to show yet. */
export const usualPeriod = (): Period => (today().slice(5, 7) === '01' ? 'twelveMonths' : 'thisYear')
export const usualDays = () => daysOfPeriod(usualPeriod())
/** The default year for statistics that are counted by calendar year. */
export const usualYear = () => Number(usualDays().from.slice(0, 4))
