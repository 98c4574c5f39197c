import { numberText } from '@/ui/format'

/** Formats an amount briefly, for example 17.5万 or 8,000. */
export const shortYuan = (yuan: number) => yuan >= 10_000 ? `${numberText(yuan / 10_000, 2)}万` : numberText(yuan, 2)

/** An axis of amounts with round ends and three to six marks; `at` gives an amount's position on it, in percent. */
export function axisOf(amounts: readonly number[]) {
  const [least, most] = amounts.length ? [Math.min(...amounts), Math.max(...amounts)] : [0, 0]
  const rough = (most - least || most || 4) / 4
  const power = 10 ** Math.floor(Math.log10(rough))
  const step = [1, 2, 5, 10].map(times => times * power).find(one => one >= rough)!
  const from = Math.floor(least / step) * step
  const steps = Math.max(1, Math.ceil((most - from) / step))
  return { marks: Array.from({ length: steps + 1 }, (_, n) => from + n * step), at: (yuan: number) => (yuan - from) / (steps * step) * 100 }
}
