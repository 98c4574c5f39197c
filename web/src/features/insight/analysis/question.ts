import type { LocationQuery } from 'vue-router'
import type { Answer, Schemas } from '@/api/served'
import { words } from '@/api/words'
import { usualPeriod } from '@/ui/periods'
import { numberText } from '@/ui/format'

export type Question = Schemas['AnalysisQuestion']
export type Analysed = Schemas['AnalysisAnswer']
export type Dataset = Answer<'/api/datasets'>[number]
export type Days = Pick<Question, 'period' | 'from' | 'to'>
export interface Condition { dimension: string, members: string[] }

/** The default question: inspections by county, or by month if the area is a single county. */
export const firstQuestion = (area: string): Question => ({
  dataset: 'inspections', measures: '', by: /^\d{4}(?!00)\d{2}/.test(area) ? 'month' : 'county', where: '',
  period: usualPeriod(), from: null, to: null,
  compare: 'none', share: false, rank: false, top: 0, shape: 'bar',
})

const textOf = (query: LocationQuery, key: string) => String(query[key] ?? '')
const wordOf = <Key extends string>(known: Readonly<Record<Key, unknown>>, text: string, fallback: Key) => (text in known ? text as Key : fallback)

export const daysOf = (query: LocationQuery, fallback: Days['period']): Days =>
  ({ period: wordOf(words.AnalysisPeriod, textOf(query, 'period'), fallback), from: textOf(query, 'from') || null, to: textOf(query, 'to') || null })

export const questionOf = (query: LocationQuery): Question => ({
  dataset: textOf(query, 'dataset'), measures: textOf(query, 'measures'), by: textOf(query, 'by'), where: textOf(query, 'where'), ...daysOf(query, 'thisYear'),
  compare: wordOf(words.AnalysisCompare, textOf(query, 'compare'), 'none'), share: query.share === 'true', rank: query.rank === 'true',
  top: Number.parseInt(textOf(query, 'top')) || 0, shape: wordOf(words.AnalysisShape, textOf(query, 'shape'), 'table'),
})

/** Converts a question to the query sent to the server. */
export const asked = <T extends Days>(question: T) => ({ ...question, from: question.from ?? undefined, to: question.to ?? undefined })

/** Converts the chosen values to the URL query of a page, omitting those that are not set. */
export const addressOf = (chosen: object): Record<string, string> =>
  Object.fromEntries(Object.entries(chosen).filter(([, value]) => value && value !== 'none').map(([key, value]) => [key, String(value)]))

export const keysOf = (text: string) => text.split(',').filter(Boolean)

function safeDecode(text: string) {
  try { return decodeURIComponent(text) }
  catch { return text }
}

export const conditionsOf = (where: string): Condition[] => where.split(';').filter(Boolean).map(condition => {
  const [dimension = '', members = ''] = condition.split(':')
  return { dimension, members: members.split('|').map(safeDecode) }
})

export const whereOf = (conditions: readonly Condition[]) =>
  conditions.filter(one => one.members.length).map(one => `${one.dimension}:${one.members.map(encodeURIComponent).join('|')}`).join(';')

/** Formats a change, such as ↑12.5%. For a measure in percent, the change is in percentage points. */
export function changeText({ now, before, change, partial }: Schemas['AnalysisCell'], unit: string) {
  if (!partial && now.value !== null && now.value === before?.value) return '持平'
  return change === null ? '—' : `${change < 0 ? '↓' : '↑'}${numberText(Math.abs(change), 2)}${unit === '%' ? '个百分点' : '%'}`
}
