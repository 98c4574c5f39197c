import type { Schemas } from '@/api/served'
import { yuan, type CaseFileView } from './case'
import { rangeText } from './range'

export type Violation = Schemas['Violation']

/** Actions that are taken for one violation of a case. */
export const ofOneViolation = new Set(['recordFacts', 'chooseBasis', 'assessFine', 'claimGround', 'dropGround', 'dropViolation'])

export const several = (file: CaseFileView) => file.violations.length > 1

/** By its number, from 1. */
export const violationOf = (file: CaseFileView, number = 1) => file.violations[number - 1] ?? file.violations[0]!

/** Yuan confirmed so far for all of them; 0 before any is weighed. */
export const weighedSum = (file: CaseFileView) => file.violations.reduce((sum, one) => sum + (one.assessment?.confirmed ?? 0), 0)

/** The penalty as far as it has come. */
export const penaltyOf = ({ case: it }: CaseFileView) => it.decision?.penalty ?? it.notice?.penalty ?? it.report?.proposed

/** What falls on one of several violations, with its range and a deviation; nothing where there is but one, or no penalty yet. */
export function shareText(file: CaseFileView, { number, law, assessment }: Violation): string | undefined {
  const part = penaltyOf(file)?.parts?.[number - 1]
  if (!part || !law) return undefined
  if (part.pardon) return `不予处罚：${part.pardon}`
  const fine = part.fine ? [`罚款 ${yuan(part.fine)}（法定 ${rangeText(law.chosen, law.counted)}）`] : []
  return [...fine, ...part.kinds, ...assessment?.deviation ? [`偏离裁量表：${assessment.deviation}`] : []].join('；') || undefined
}

/** 第二项 */
export const ordinalOf = (number: number) => `第${'一二三四五六七八九十'[number - 1]}项`

/** 裁量（第二项）; the word alone where the case has one violation. */
export const titled = (word: string, file: CaseFileView, number = 1) => (several(file) ? `${word}（${ordinalOf(number)}）` : word)
