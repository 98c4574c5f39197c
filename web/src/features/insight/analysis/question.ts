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

/** What stands there before anything is chosen: inspections by county, or by month where the area is one county. */
export const firstQuestion = (area: string): Question => ({
  dataset: 'inspections', measures: '', by: /^\d{4}(?!00)\d{2}/.test(area) ? 'month' : 'county', where: '',
  period: usualPeriod(), from: null, to: null,
  compare: 'none', share: false, rank: false, top: 0, shape: 'bar',
})

const textOf = (query: LocationQuery, key: string) => String(query[key] ?? '')
const wordOf = <Key extends string>(known: Readonly<Record<Key, unknown>>, text: string, otherwise: Key) => (text in known ? text as Key : otherwise)

export const daysOf = (query: LocationQuery, otherwise: Days['period']): Days =>
  ({ period: wordOf(words.AnalysisPeriod, textOf(query, 'period'), otherwise), from: textOf(query, 'from') || null, to: textOf(query, 'to') || null })

export const questionOf = (query: LocationQuery): Question => ({
  dataset: textOf(query, 'dataset'), measures: textOf(query, 'measures'), by: textOf(query, 'by'), where: textOf(query, 'where'), ...daysOf(query, 'thisYear'),
  compare: wordOf(words.AnalysisCompare, textOf(query, 'compare'), 'none'), share: query.share === 'true', rank: query.rank === 'true',
  top: Number.parseInt(textOf(query, 'top')) || 0, shape: wordOf(words.AnalysisShape, textOf(query, 'shape'), 'table'),
})

/** As the server is asked it. */
export const asked = <T extends Days>(question: T) => ({ ...question, from: question.from ?? undefined, to: question.to ?? undefined })

/** As it stands in the address of a page: what is not chosen is left out. */
export const addressOf = (chosen: object): Record<string, string> =>
  Object.fromEntries(Object.entries(chosen).filter(([, value]) => value && value !== 'none').map(([key, value]) => [key, String(value)]))

export const keysOf = (text: string) => text.split(',').filter(Boolean)

function unescaped(text: string) {
  try { return decodeURIComponent(text) }
  catch { return text }
}

export const conditionsOf = (where: string): Condition[] => where.split(';').filter(Boolean).map(condition => {
  const [dimension = '', members = ''] = condition.split(':')
  return { dimension, members: members.split('|').map(unescaped) }
})

export const whereOf = (conditions: readonly Condition[]) =>
  conditions.filter(one => one.members.length).map(one => `${one.dimension}:${one.members.map(encodeURIComponent).join('|')}`).join(';')

/** ↑12.5%; of a measure in percent, points. */
export function changeText({ now, before, change, partial }: Schemas['AnalysisCell'], unit: string) {
  if (!partial && now.value !== null && now.value === before?.value) return '持平'
  return change === null ? '—' : `${change < 0 ? '↓' : '↑'}${numberText(Math.abs(change), 2)}${unit === '%' ? '个百分点' : '%'}`
}
