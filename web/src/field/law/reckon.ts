import type { Schemas } from '@/api/served'
import { DAY, dateText, toMillis, weekdayOf } from '@/ui/format'
import { above, exact, minus, over, rounded, shown, times, type Exact, type Typed } from './exact'

/** What a calculator comes to, with each step. `open` where no verdict is asked for or none can be given. */
export interface Reckoning { outcome: 'kept' | 'passed' | 'open', result: string, working: string[] }

type Oxygen = Pick<Schemas['OxygenRule'], 'air' | 'undefinedFrom'>

/** For a phone that has no handbook yet; a test holds them to the law files. */
export const usual = { oxygen: { air: 21, undefinedFrom: 20.9 }, decimals: 3 }

const one: Exact = [1n, 1n]
const unfit = (result: string): Reckoning => ({ outcome: 'open', result, working: [] })

function convert(measured: Typed, oxygen: Typed, reference: Typed, rule: Oxygen) {
  const [value, found, wanted, air, most] = [exact(measured), exact(oxygen), exact(reference), exact(rule.air)!, exact(rule.undefinedFrom)!]
  return value && found && wanted && above(most, found) && above(most, wanted) ? times(value, over(minus(air, wanted), minus(air, found))) : undefined
}

/**
 * A concentration at the reference oxygen, to four places (HJ 212 formula 28); oxygen in per cent.
 * Undefined when something is no number, or the oxygen is nearly that of air.
 */
export function converted(measured: Typed, oxygen: Typed, referenceOxygen: Typed, rule: Oxygen = usual.oxygen): number | undefined {
  const value = convert(measured, oxygen, referenceOxygen, rule)
  return value && rounded(value, 4)
}

const multipleOf = (value: Exact, limit: Exact, decimals: number) =>
  limit[0] > 0n && above(value, limit) ? rounded(minus(over(value, limit), one), decimals) : undefined

/** 超标倍数: value ÷ limit − 1. Undefined when the limit is kept, is a range (pH) or nought, or something is no number. */
export function multiple(value: Typed, limit: Typed, decimals = usual.decimals): number | undefined {
  const [found, bound] = [exact(value), exact(limit)]
  return found && bound && multipleOf(found, bound, decimals)
}

/** Holds a value against a limit such as `50` or `6-9` by its full value; equal to the limit is kept. */
function against(value: Exact, limit: string, decimals: number, places?: number): Reckoning {
  const ends = limit.normalize('NFKC').split(/[-~—–至]+/).map(exact)
  const [low, high] = ends.length === 2 ? ends : [undefined, ends[0]]
  if (!high || ends.length > 2 || ends.includes(undefined) || (low && above(low, high))) return unfit('限值请填一个数，或 6-9 这样的范围')
  // All places where rounding would hide on which side of the limit it lies.
  const said = ends.some(end => shown(end!) === shown(value, places)) ? shown(value) : shown(value, places)
  if (low) {
    const outside = above(value, high) || above(low, value)
    const working = [`${said} ${outside ? '不在' : '在'} ${shown(low)}～${shown(high)} 之内（含两端）`, 'pH 不计算超标倍数']
    return { outcome: outside ? 'passed' : 'kept', result: outside ? '超标' : '达标', working }
  }
  if (!above(value, high)) return { outcome: 'kept', result: '达标', working: [`${said} ≤ ${shown(high)}，等于限值也是达标`] }
  const [by, compared] = [multipleOf(value, high, decimals), `${said} > ${shown(high)}`]
  if (by === undefined) return { outcome: 'passed', result: '超标', working: [compared, '限值为 0，不计算超标倍数'] }
  const working = [compared, `${said} ÷ ${shown(high)} − 1 = ${by}`, `保留 ${decimals} 位小数，四舍六入五成双`]
  return { outcome: 'passed', result: by ? `超标 ${by} 倍` : `超标，不足 ${10 ** -decimals} 倍`, working }
}

export function exceedance(value: string, limit: string, decimals: number): Reckoning {
  const found = exact(value)
  return found ? against(found, limit, decimals) : unfit('监测值请只填数字')
}

/** The conversion, and where a limit is given the verdict on its unrounded result. */
export function conversion(asked: Record<'measured' | 'oxygen' | 'reference' | 'limit', string>, rule: Oxygen, decimals: number): Reckoning {
  const numbers = [asked.measured, asked.oxygen, asked.reference].map(exact)
  if (numbers.includes(undefined)) return unfit('浓度和氧含量请只填数字')
  const value = convert(asked.measured, asked.oxygen, asked.reference, rule)
  if (!value) return unfit(`氧含量达到 ${rule.undefinedFrom}%，接近空气，不能折算`)
  const [measured, oxygen, reference] = numbers.map(each => shown(each!))
  const formula = `${measured} × (${rule.air} − ${reference}) ÷ (${rule.air} − ${oxygen}) = ${shown(value, 4)}`
  const verdict = asked.limit.trim() ? against(value, asked.limit, decimals, 4) : undefined
  return {
    outcome: verdict?.outcome ?? 'open',
    result: `折算浓度 ${shown(value, 4)}${verdict ? `，${verdict.result}` : ''}`,
    working: [formula, ...verdict?.working ?? []],
  }
}

/** The `count`-th working day after a day. Beyond the years on the phone every day counts, as on the server: the earliest it can be. */
export function workdaysAfter(start: string, count: number, years: readonly Schemas['HandbookModuleYear'][]) {
  const passed: Schemas['HandbookModuleSpecialDay'][] = []
  let [day, provisional] = [start, false]
  while (count > 0) {
    day = dateText(toMillis(day) + DAY)
    const year = years.find(each => day.startsWith(`${each.number}-`))
    const special = year?.special.find(each => each.date === day)
    provisional ||= year?.provisional ?? true
    if (special) passed.push(special)
    if (!year || (special?.workday ?? weekdayOf(day) < 6)) count--
  }
  return { day, provisional, passed }
}
