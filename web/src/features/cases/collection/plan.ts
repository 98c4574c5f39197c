import { monthDays } from '@/ui/format'
import { fen } from './shares'

export interface Step { on: string, amount: number }

/** Instalments every so many months from a day on, in whole yuan; the last takes what is left. A month without that day takes its last. */
export function monthly(total: number, count: number, first: string, months = 1): Step[] {
  const [year, month, day] = first.split('-').map(Number) as [number, number, number]
  const instalment = Math.floor(total / count)
  const padTwo = (number: number) => String(number).padStart(2, '0')
  return Array.from({ length: count }, (_, at) => {
    const [inYear, inMonth] = [year + Math.floor((month - 1 + at * months) / 12), (month - 1 + at * months) % 12 + 1]
    const days = Number(monthDays(`${inYear}-${padTwo(inMonth)}-01`)[1].slice(8))
    return { on: `${inYear}-${padTwo(inMonth)}-${padTwo(Math.min(day, days))}`, amount: at < count - 1 ? instalment
      : Math.round((total - instalment * at) * 100) / 100 }
  })
}

/** The yuan by which the instalments fall short of a total; negative if they exceed it. */
export const shortOf = (total: number, steps: readonly Step[]) => (fen(total) - steps.reduce((all, step) => all + fen(step.amount || 0), 0)) / 100
