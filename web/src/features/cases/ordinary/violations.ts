import type { Schemas } from '@/api/served'
import { yuan, type CaseFileView } from './case'
import { rangeText } from './range'

export type Violation = Schemas['Violation']

/** Actions that are taken for one violation of a case. */
export const ofOneViolation = new Set(['recordFacts', 'chooseBasis', 'assessFine', 'claimGround', 'dropGround', 'dropViolation'])

export const several = (file: CaseFileView) => file.violations.length > 1

/** Finds a violation by its number, counted from 1. */
export const violationOf = (file: CaseFileView, number = 1) => file.violations[number - 1] ?? file.violations[0]!

/** The sum in yuan confirmed so far for all violations; 0 before any fine is assessed. */
export const weighedSum = (file: CaseFileView) => file.violations.reduce((sum, one) => sum + (one.assessment?.confirmed ?? 0), 0)

/** The latest penalty: that of the decision, else of the notice, else the one proposed in the report. */
export const penaltyOf = ({ case: it }: CaseFileView) => it.decision?.penalty ?? it.notice?.penalty ?? it.report?.proposed

/** Describes one violation's share of the penalty, with its range and any deviation. Undefined if the case has only one violation or no penalty yet. */
export function shareText(file: CaseFileView, { number, law, assessment }: Violation): string | undefined {
  const part = penaltyOf(file)?.parts?.[number - 1]
  if (!part || !law) return undefined
  if (part.pardon) return `不予处罚：${part.pardon}`
  const fine = part.fine ? [`罚款 ${yuan(part.fine)}（法定 ${rangeText(law.chosen, law.counted)}）`] : []
  return [...fine, ...part.kinds, ...assessment?.deviation ? [`偏离裁量表：${assessment.deviation}`] : []].join('；') || undefined
}

/** Formats a number as an ordinal, such as 第二项. */
export const ordinalOf = (number: number) => `第${'一二三四五六七八九十'[number - 1]}项`

/** Adds the violation's ordinal to a title, as in 裁量（第二项）. A case with one violation gets the title alone. */
export const titled = (word: string, file: CaseFileView, number = 1) => (several(file) ? `${word}（${ordinalOf(number)}）` : word)
