import type { Schemas } from '@/api/served'
import { above, exact, minus, rounded, shown } from './exact'
import type { Reckoning } from './reckon'

type Correction = Pick<Schemas['NoiseCorrection'], 'corrections' | 'maskedWithin'>

/** Subtracts the background from a measured level and compares the result with the limit, all in dB(A). `level` is the source's own level, where it can be
 * determined. */
export function noise(measured: string, background: string, limit: number, rule: Correction): Reckoning & { level?: number } {
  const [reading, ambient, exactLimit] = [exact(measured), exact(background), exact(limit)!]
  if (!reading || (background.trim() && !ambient)) return { outcome: 'open', result: '测量值和背景值请填写数字', working: [] }
  const verdict = (level: number, working: string[]) => level > limit
    ? { outcome: 'passed' as const, result: `${level} dB(A)，超标 ${level - limit} dB`, level, working: [...working, `${level} > ${limit}`] }
    : { outcome: 'kept' as const, result: `${level} dB(A)，达标`, level, working: [...working, `${level} ≤ ${limit}`] }
  const uncorrected = () => verdict(rounded(reading, 0), ['测量值未超过限值，可以不作修正，注明后评价为达标'])
  if (!ambient) return above(reading, exactLimit) ? { outcome: 'open', result: '测量值高于限值，请测量背景噪声', working: [] } : uncorrected()

  const difference = rounded(minus(reading, ambient), 0)
  const working = [`测量值 − 背景值 = ${shown(minus(reading, ambient))}，修约为 ${difference}`]
  const minDifference = rule.corrections[0]!.differenceFrom
  if (difference >= minDifference) {
    const subtract = rule.corrections.find(step => difference <= step.differenceTo)?.subtract ?? 0
    const level = rounded(minus(reading, exact(subtract)!), 0)
    return verdict(level, [...working, `${subtract ? `${shown(reading)} − ${subtract}` : `不作修正，${shown(reading)}`} 修约为 ${level}`])
  }
  if (!above(reading, exactLimit)) return uncorrected()
  const excess = rounded(minus(reading, exactLimit), 0)
  working.push(`相差不足 ${minDifference}，应先设法降低背景噪声后再测量`, `如仍无法降低：测量值 − 限值，修约为 ${excess}，不大于 ${rule.maskedWithin} 时记为低于限值`)
  return excess <= rule.maskedWithin ? { outcome: 'kept', result: '低于限值，达标', working } : { outcome: 'open', result: '无法评价，请重测', working }
}
