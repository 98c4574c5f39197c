import type { Schemas } from '@/api/served'
import { caseStates } from './case'

export type CaseRule = Schemas['CaseRule']

const textOrNull = (value: unknown) => (typeof value === 'string' && value ? value : null)

/** Reads a label's condition from the URL query of the case list. */
export const ruleOf = (query: Readonly<Record<string, unknown>>): CaseRule => ({
  q: textOrNull(query.q), division: textOrNull(query.division), state: textOrNull(query.stage) ?? textOrNull(query.state), late: String(query.late) === 'true',
  label: textOrNull(query.label), segment: textOrNull(query.segment),
})

/** Converts a label's condition to the URL query of the case list. */
export const queryOf = ({ late, ...rule }: CaseRule): Record<string, string> =>
  Object.fromEntries([...Object.entries(rule).flatMap(([key, value]) => (value ? [[key, value]] : [])), ...(late ? [['late', 'true']] : [])])

/** Describes the condition in words. */
export const sayRule = (rule: CaseRule): string =>
  [
    rule.q && `含“${rule.q}”`, rule.division && `区划 ${rule.division}`, rule.state && (caseStates[rule.state as keyof typeof caseStates]?.word ?? rule.state),
    rule.late && '法定期限已过', rule.label && `标签 ${rule.label.split(',').join(' 且 ')}`, rule.segment && `企业标签 ${rule.segment}`,
  ].filter(Boolean).join('，')
