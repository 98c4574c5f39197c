import type { Schemas } from '@/api/served'
import { undetected, undetectedText, type FormQuestion } from '@/ui/answers'
import { dateText, minuteText, numberText, paperDate, unitText } from '@/ui/format'
import { handbook } from '../law/handbook'
import { judgeNoise, type NoiseVerdict } from '../law/noiseReading'
import { converted } from '../law/reckon'
import { pack, type Job } from '../tasks/pack'
import type { Measurement } from './notes'

export type Noise = Schemas['NoiseConditions']

export const blankNoise: Noise =
  { standard: null, zone: null, background: null, calibratedBefore: null, calibratedAfter: null, windSpeed: null, precipitation: false }

/** The conditions of a reading in decibels, blank until they are entered; undefined for any other reading. */
export const noiseOf = ({ gauging, unit }: Measurement) => gauging?.noise ?? (/^db/i.test(unit) ? blankNoise : undefined)

/** The verdict on a reading in decibels by the tables on the phone; undefined for any other reading. */
export function noiseVerdictOf(reading: Measurement): NoiseVerdict | undefined {
  const conditions = noiseOf(reading)
  if (!conditions) return undefined
  // A pack that an earlier release stored has zones without limits.
  const zone = pack.value?.sampling?.noiseZones.find(one => one.standard === conditions.standard && one.zone === conditions.zone && one.night)
  const correction = handbook.value?.noiseCorrection
  return zone && correction ? judgeNoise(figures(reading.value), Number(minuteText(reading.at).slice(11, 13)), conditions, zone, correction)
    : { outcome: 'open', result: conditions.zone ? '手机中暂无该标准的限值，笔录封存后自动判定' : '选定执行标准后方可判定' }
}

/** Whether a reading exceeds its limit. */
export const isOver = (job: Job, reading: Measurement) => gauged(job, reading).over || noiseVerdictOf(reading)?.outcome === 'passed'

/** The readings beside which a record cannot say that nothing was found: those over their limit, and noise that is not shown to be within it. */
export const suspectReadings = (job: Job, measurements: Measurement[]) =>
  made(measurements).filter(one => gauged(job, one).over || (noiseVerdictOf(one)?.outcome ?? 'kept') !== 'kept')

/** The clauses of the record that state the conditions of a noise level. The weather is stated once somebody has looked at it. */
function describeNoise({ standard, zone, background, calibratedBefore, calibratedAfter, windSpeed, precipitation, peak, frequentPeaks }: Noise) {
  const values = [
    [frequentPeaks ? '频发噪声最大声级' : '最大声级', peak, 'dB(A)'], ['背景值', background, 'dB(A)'],
    ['测前校准', calibratedBefore, 'dB'], ['测后校准', calibratedAfter, 'dB'], ['风速', windSpeed, 'm/s'],
  ] as const
  return [
    ...values.flatMap(([name, value, unit]) => typeof value === 'number' ? [`${name} ${value} ${unit}`] : []),
    ...precipitation ? ['有雨雪或者雷电'] : typeof windSpeed === 'number' ? ['无雨雪、无雷电'] : [],
    ...standard ? [`执行 ${standard}（${zone}）`] : [],
  ]
}

/** Normalises digits and the decimal point to the form that papers print, whichever keyboard typed them. */
export const figures = (typed: string) => typed.normalize('NFKC').replace('。', '.').trim()

/** A number as people type it, also in full width; undefined for anything else. */
export function numberOf(typed: string | null | undefined) {
  const text = figures(typed ?? '')
  return /^-?\d+(\.\d+)?$/.test(text) ? Number(text) : undefined
}

/** The unit as displayed; empty for a dimensionless value, however that is written. */
export const shownUnit = (unit: string | null | undefined) => unitText(unit).replace(/[（(]?无量纲[）)]?/, '').trim()

export const boundText = ({ lower, upper }: Schemas['SiteDataBound']) => lower === null ? numberText(upper) : `${numberText(lower)}～${numberText(upper)}`

/** Formats a value with two decimals, or with all four where two would make it look equal to a limit. */
export const heldText = (held: number, { lower, upper }: Schemas['SiteDataBound']) =>
  numberText(held, [lower, upper].some(limit => limit !== null && Math.abs(held - limit) < 0.01) ? 4 : 2)

/** The reason why a value cannot support a finding by itself; undefined when it can. */
export function unfit({ gauging, at }: Measurement) {
  if (!gauging) return undefined
  if (!gauging.calibratedUntil) return '仪器检定有效期未登记，读数仅供参考'
  return gauging.calibratedUntil < dateText(at) ? `仪器检定已于${paperDate(gauging.calibratedUntil)}到期，读数仅供参考` : undefined
}

/** Compares a measured value with the limit of its outlet. `held` is the value compared: it is converted where the outlet has a reference oxygen, and is
 * undefined until it can be converted. */
export function gauged(job: Job, { value, gauging }: Measurement) {
  const outlet = job.outlets.find(one => one.id === gauging?.outletId)
  const factor = outlet?.factors.find(one => one.code === gauging?.factor)
  const [measured, oxygen, bound] = [numberOf(value), numberOf(gauging?.oxygen), factor?.bound ?? undefined]
  const reference = bound ? outlet?.referenceOxygen ?? undefined : undefined
  const held = reference === undefined || measured === undefined ? measured : converted(measured, oxygen ?? '', reference)
  const over = held !== undefined && !!bound && (held > bound.upper || held < (bound.lower ?? -Infinity))
  return { outlet, factor, bound, reference, measured, oxygen, held, over }
}

/** States the facts of a measurement as a sentence, without judging whether they are a violation. */
export function gaugeText(job: Job, one: Measurement) {
  const { bound, reference, held, oxygen } = gauged(job, one)
  const unit = shownUnit(one.unit) && ` ${shownUnit(one.unit)}`
  const nonDetect = undetected(one.value)
  return [
    nonDetect ? `在${one.point}测定${one.item}，${undetectedText(nonDetect, unit)}` : `在${one.point}测得${one.item} ${one.value}${unit}`,
    ...reference !== undefined && held !== undefined ? [`氧含量 ${oxygen} %，按基准氧含量 ${reference} % 折算为 ${heldText(held, bound!)}${unit}`] : [],
    ...bound ? [`限值（${bound.period}）${boundText(bound)}${unit}`] : [],
    ...one.gauging?.noise ? describeNoise(one.gauging.noise) : [],
    ...[noiseVerdictOf(one)?.stated].filter(Boolean),
  ].join('，') + `（${[one.method, unfit(one)].filter(Boolean).join('；')}）。${one.gauging?.monitor ?? ''}`
}

/** A new, empty measurement, with the instrument of the previous measurement. */
export function blankMeasurement(before: Measurement[], at: string, what: Pick<Measurement, 'point' | 'item' | 'unit'>, of: Partial<Schemas['Gauging']>) {
  const { instrument = '', calibratedUntil = null } = before[before.length - 1]?.gauging ?? {}
  return { ...what, value: '', method: instrument, at,
    gauging: { itemId: null, outletId: null, factor: null, oxygen: null, instrument, calibratedUntil, ...of } }
}

/** The measurement that a question asks for at an outlet. A value asked for in a different unit from the limit's is not compared with the limit. */
export function askedMeasurement(before: Measurement[], at: string, question: FormQuestion, outlet: Job['outlets'][number] | undefined) {
  const factor = outlet?.factors.find(one => one.code === question.factor)
  const sameUnit = !!factor && shownUnit(factor.unit) === shownUnit(question.unit)
  const what = { point: outlet?.name ?? '现场', item: factor?.name ?? question.question, unit: shownUnit(question.unit) }
  return blankMeasurement(before, at, what, { itemId: question.id, outletId: sameUnit ? outlet!.id : null, factor: question.factor })
}

/** Applies a change to a reading. The reading keeps the time of its first value, even if a digit is corrected. The monitor's data is dropped when the time or
 * outlet changes. */
export function changed(previous: Measurement, change: Partial<Measurement>, now: string): Measurement {
  const updated = { ...previous, ...change, ...previous.value ? {} : { at: now } }
  const hasMoved = updated.at !== previous.at || updated.gauging?.outletId !== previous.gauging?.outletId
  return hasMoved && updated.gauging ? { ...updated, gauging: { ...updated.gauging, monitor: null } } : updated
}

/** The answer that a measurement gives to its question. */
export function answerOf(job: Job, question: FormQuestion, one: Measurement) {
  const { reference, held, bound } = gauged(job, one)
  if (undetected(one.value) || reference === undefined || !question.question.includes('折算')) return one.value
  return held === undefined || !bound ? '' : heldText(held, bound).replace(/,/g, '')
}

/** The measurements that have a value. */
export const made = (measurements: Measurement[]) => measurements.filter(one => one.value)
