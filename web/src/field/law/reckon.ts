import type { Schemas } from '@/api/served'
import { DAY, dateText, toMillis, weekdayOf } from '@/ui/format'
import { above, exact, minus, over, rounded, shown, times, type Exact, type Typed } from './exact'

/** A calculator's result, with each step. The outcome is `open` where no verdict is requested or none can be given. */
export interface Reckoning { outcome: 'kept' | 'passed' | 'open', result: string, working: string[] }

type Oxygen = Pick<Schemas['OxygenRule'], 'air' | 'undefinedFrom'>

/** Defaults for a phone that has no handbook yet. A test checks that they match the law files. */
export const usual = { oxygen: { air: 21, undefinedFrom: 20.9 }, decimals: 3 }

const one: Exact = [1n, 1n]
const invalidInput = (result: string): Reckoning => ({ outcome: 'open', result, working: [] })

function convert(measured: Typed, oxygen: Typed, reference: Typed, rule: Oxygen) {
  const [value, reading, target, air, ceiling] = [exact(measured), exact(oxygen), exact(reference), exact(rule.air)!, exact(rule.undefinedFrom)!]
  return value && reading && target && above(ceiling, reading) && above(ceiling, target) ? times(value, over(minus(air, target), minus(air, reading)))
    : undefined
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

/** 超标倍数: value ÷ limit − 1. Undefined when the value is within the limit, the limit is a range (pH) or zero, or an input is not a number. */
export function multiple(value: Typed, limit: Typed, decimals = usual.decimals): number | undefined {
  const [reading, bound] = [exact(value), exact(limit)]
  return reading && bound && multipleOf(reading, bound, decimals)
}

/** Compares the unrounded value with a limit such as `50` or `6-9`. A value equal to the limit complies. */
function compareWithLimit(value: Exact, limit: string, decimals: number, places?: number): Reckoning {
  const ends = limit.normalize('NFKC').split(/[-~—–至]+/).map(exact)
  const [low, high] = ends.length === 2 ? ends : [undefined, ends[0]]
  if (!high || ends.length > 2 || ends.includes(undefined) || (low && above(low, high))) return invalidInput('限值请填写数值或范围（如 6-9）')
  // Shows all decimal places when rounding would hide which side of the limit the value is on.
  const valueText = ends.some(end => shown(end!) === shown(value, places)) ? shown(value) : shown(value, places)
  if (low) {
    const outside = above(value, high) || above(low, value)
    const working = [`${valueText} ${outside ? '不在' : '在'} ${shown(low)}～${shown(high)} 之内（含两端）`, 'pH 不计算超标倍数']
    return { outcome: outside ? 'passed' : 'kept', result: outside ? '超标' : '达标', working }
  }
  if (!above(value, high)) return { outcome: 'kept', result: '达标', working: [`${valueText} ≤ ${shown(high)}，等于限值视为达标`] }
  const [excess, comparison] = [multipleOf(value, high, decimals), `${valueText} > ${shown(high)}`]
  if (excess === undefined) return { outcome: 'passed', result: '超标', working: [comparison, '限值为 0，不计算超标倍数'] }
  const working = [comparison, `${valueText} ÷ ${shown(high)} − 1 = ${excess}`, `保留 ${decimals} 位小数，四舍六入五成双`]
  return { outcome: 'passed', result: excess ? `超标 ${excess} 倍` : `超标，不足 ${10 ** -decimals} 倍`, working }
}

export function exceedance(value: string, limit: string, decimals: number): Reckoning {
  const reading = exact(value)
  return reading ? compareWithLimit(reading, limit, decimals) : invalidInput('监测值请填写数字')
}

/** The conversion, and where a limit is given the verdict on its unrounded result. */
export function conversion(asked: Record<'measured' | 'oxygen' | 'reference' | 'limit', string>, rule: Oxygen, decimals: number): Reckoning {
  const numbers = [asked.measured, asked.oxygen, asked.reference].map(exact)
  if (numbers.includes(undefined)) return invalidInput('浓度和氧含量请填写数字')
  const value = convert(asked.measured, asked.oxygen, asked.reference, rule)
  if (!value) return invalidInput(`氧含量达到 ${rule.undefinedFrom}%，接近空气，不能折算`)
  const [measured, oxygen, reference] = numbers.map(each => shown(each!))
  const formula = `${measured} × (${rule.air} − ${reference}) ÷ (${rule.air} − ${oxygen}) = ${shown(value, 4)}`
  const verdict = asked.limit.trim() ? compareWithLimit(value, asked.limit, decimals, 4) : undefined
  return {
    outcome: verdict?.outcome ?? 'open',
    result: `折算浓度 ${shown(value, 4)}${verdict ? `，${verdict.result}` : ''}`,
    working: [formula, ...verdict?.working ?? []],
  }
}

/** The `count`-th working day after a day. In years missing from the phone's calendar every day counts, as on the server, which gives the earliest possible
 * date. */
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
