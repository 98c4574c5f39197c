import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import type { StateTab } from '@/ui/list/columns'
import type { StateWord } from '@/ui/tone'
import { unitText } from '@/ui/format'

export type Outcome = Schemas['VerdictOutcome']
export type Period = Schemas['JudgementLimitPeriod']
export type Trust = Schemas['Trust']

export const outcomes = words.VerdictOutcome

export const outcomeTabs: StateTab[] = [
  ...(['exceeded', 'warning', 'notJudged'] as const).map(key => ({ key, word: outcomes[key].word })),
  { key: 'review', word: '待审核', across: true },
]

export const colours: Record<string, StateWord> = {
  blue: { word: '蓝色', tone: 'blue' },
  yellow: { word: '黄色', tone: 'near' },
  orange: { word: '橙色', tone: 'orange' },
  red: { word: '红色', tone: 'bad' },
}

export const periods: Record<Period, string> = { hour: '小时均值', day: '日均值', instant: '瞬时值' }

// Codes of the daily counts judged in addition to factor means: furnace temperature, maintenance hours and marking.
const dailyCountCodes = new Set(['a01901', 'cems-upkeep', 'unmarked-gap', 'late-mark'])
// Recognises factors that are counts rather than means. A verdict on a span of days has a colon in its code.
const countFactors = { has: (factor: string) => dailyCountCodes.has(factor) || factor.includes(':') }

/** Whether the factor has measured hourly values, which a person can declare valid or invalid. */
export const isMeasured = (factor: string) => /^[aw]\d+$/.test(factor)

/** Label of a verdict's period: 小时均值, 日均值, or 当日 for a count that is not a mean. */
export const meanText = (row: { factor: string, period: Period }) => (countFactors.has(row.factor) ? '当日' : periods[row.period])

/** Length of the period that a verdict covers, in milliseconds. */
export const lengthOf = (row: { period: Period }) => (row.period === 'day' ? 86_400_000 : 3_600_000)

/** Title of a verdict; a count is not called a mean. */
export const titleText = (row: { factor: string, factorName: string, period: Period }) =>
  `${row.factorName}${countFactors.has(row.factor) ? '' : periods[row.period]}`

/** Labels for the two figures of a count or a sum. A mean simply has a value and a limit. */
const figureNames: [kind: RegExp, value: string, limit: string][] = [
  [/^a01901$/, '低于850℃的5分钟均值', '一日内允许'],
  [/^cems-upkeep$/, '本季度累计', '允许'],
  [/^unmarked-gap$/, '没有标记的时段', ''],
  [/^late-mark$/, '最多超过时限', ''],
  [/:total$/, '本年累计排放', '许可年排放量'],
  [/^power:/, '当日生产用电', '允许'],
  [/:/, '累计次数', '达到即认定'],
]

const figureNamesOf = (factor: string) => figureNames.find(([kind]) => kind.test(factor))

/** The factor in a list. For a count or a sum it also says what was counted. */
export function factorText({ factor, factorName }: Pick<VerdictRow, 'factor' | 'factorName'>) {
  const counted = figureNamesOf(factor)?.[1]
  return counted ? `${factorName}：${counted}` : factorName
}

/** The limit in a list. Some counts have no allowance. */
export const limitText = (row: Pick<VerdictRow, 'factor' | 'limit'>) => (figureNamesOf(row.factor)?.[2] === '' ? '不适用' : row.limit)

export interface Figure { name: string, text: string }

/** The key figures at the top of a verdict and their ratio: the multiple over the limit, or the share of the allowance. */
export function figuresOf(row: Pick<VerdictRow, 'factor' | 'value' | 'unit' | 'limit' | 'multiple'>): Figure[] {
  const unit = unitText(row.unit) || '无量纲'
  const names = figureNamesOf(row.factor)
  if (!names) return [
    { name: `数值（${unit}）`, text: figure(row.value) },
    { name: `限值（${unit}）`, text: row.limit ?? '无' },
    { name: '超标倍数', text: row.multiple === null || row.multiple === undefined ? '不适用' : figure(row.multiple) },
  ]
  const figures = [{ name: `${names[1]}（${unit}）`, text: figure(row.value) }]
  if (!names[2]) return figures
  figures.push({ name: `${names[2]}（${unit}）`, text: row.limit ?? '无' })
  const allowed = Number(row.limit)
  if (allowed > 0 && row.value !== null && row.value !== undefined && names[2] !== '达到即认定')
    figures.push({ name: '占允许量', text: `${Number(((row.value / allowed) * 100).toFixed(1))}%` })
  return figures
}

/** The outcome as a tag. Only the mean of a pollutant is labelled 超标; counts are labelled 超过规定. */
export const outcomeOf = (row: { factor: string, outcome: Outcome }): StateWord =>
  row.outcome === 'exceeded' && countFactors.has(row.factor) ? { word: '超过规定', tone: 'bad' } : outcomes[row.outcome]

export const trusts: Record<Trust, StateWord> = {
  text: { word: '已核对原文', tone: 'good' },
  secondHand: { word: '据转述', tone: 'near' },
  memory: { word: '待法制确认', tone: 'bad' },
}

export type VerdictRow = Schemas['ListVerdictsRow']

export type ReviewSheet = Schemas['ReviewHoursSheet']

/** At most four decimals. */
export const figure = (value?: number | null) => (value === null || value === undefined ? '无' : String(Number(value.toFixed(4))))

/** Formats a value for a list with two decimals, unless it is below 1 or so near a bound of its limit that rounding could hide which side it is on. */
export function listedValue({ value, limit }: { value?: number | null, limit?: number | string | null }) {
  if (typeof value !== 'number' || value < 1) return figure(value)
  const bounds: string[] = String(limit ?? '').match(/[\d.]+/g) ?? []
  const rounded = Number(value.toFixed(2))
  // An order stores only one bound of a range such as 6 to 9, so no value is rounded to a whole number either.
  return figure(Number.isInteger(rounded) || bounds.some(bound => Math.abs(value - Number(bound)) < 0.01) ? value : rounded)
}
