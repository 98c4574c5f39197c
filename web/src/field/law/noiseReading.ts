import type { Schemas } from '@/api/served'
import { above, exact, minus, rounded } from './exact'
import { noise } from './noise'

type Conditions = Schemas['NoiseConditions']
type Zone = Omit<Schemas['SamplingChoicesNoiseZone'], 'standard' | 'title' | 'zone'>
type Correction = Parameters<typeof noise>[3]

/** `result` is for the officer; `stated` is the clause for the record, given where the level exceeds its limit. */
export interface NoiseVerdict { outcome: 'kept' | 'passed' | 'open', result: string, stated?: string }

const isNumber = (value: number | null | undefined) => typeof value === 'number'

function findInvalidity({ precipitation, windSpeed, calibratedBefore, calibratedAfter }: Conditions, zone: Zone) {
  if (precipitation) return '有雨雪或者雷电'
  if (isNumber(windSpeed) && windSpeed >= zone.windBelow) return `风速不低于 ${zone.windBelow} m/s`
  if (!isNumber(calibratedBefore) || !isNumber(calibratedAfter)) return undefined
  const drift = minus(exact(Math.max(calibratedBefore, calibratedAfter))!, exact(Math.min(calibratedBefore, calibratedAfter))!)
  return above(drift, exact(zone.calibrationWithin)!) ? `前后校准相差超过 ${zone.calibrationWithin} dB` : undefined
}

function judgePeak({ peak, frequentPeaks }: Conditions, zone: Zone): NoiseVerdict | undefined {
  const allowance = frequentPeaks ? zone.frequentPeak : zone.occasionalPeak
  const level = isNumber(peak) ? rounded(exact(peak)!, 0) : undefined
  if (!isNumber(allowance) || level === undefined || level <= zone.night + allowance) return undefined
  const limit = zone.night + allowance
  return { outcome: 'passed', result: `最大声级 ${level} dB(A)，超标 ${level - limit} dB`, stated: `噪声最大声级超过夜间限值 ${limit} dB(A)` }
}

/** Judges a noise level offline, as the server does once the record is sealed. Both are tested on `noiseReading.examples.json`. */
export function judgeNoise(measured: string, hour: number, conditions: Conditions, zone: Zone, correction: Correction): NoiseVerdict {
  const invalidity = findInvalidity(conditions, zone)
  if (invalidity) return { outcome: 'open', result: `${invalidity}，测量结果无效，请重新测量` }
  const isNight = hour < zone.dayBegins || hour >= zone.nightBegins
  const limit = isNight ? zone.night : zone.daytime
  const { outcome, result, level } = noise(measured, conditions.background?.toString() ?? '', limit, correction)
  const verdict: NoiseVerdict = outcome === 'passed'
    ? { outcome, result, stated: `噪声修正后为 ${level} dB(A)，排放的噪声超过${isNight ? '夜间' : '昼间'}限值 ${limit} dB(A)` }
    : (isNight ? judgePeak(conditions, zone) : undefined) ?? { outcome: outcome === 'kept' ? 'kept' : 'open', result }
  const isComplete = [conditions.calibratedBefore, conditions.calibratedAfter, conditions.windSpeed].every(isNumber)
  return verdict.outcome === 'passed' && !isComplete ? { outcome: 'open', result: '高于限值。请填写前后校准值和风速，之后方可认定超标' } : verdict
}
