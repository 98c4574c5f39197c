import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { enterpriseStates } from '../sources/source'

export type LabelRule = Schemas['LabelRule']

const fields = ['q', 'division', 'state', 'industry', 'medium', 'tag', 'kind', 'risk', 'credit', 'list'] as const

/** Builds a label's rule from the URL query of the source list. */
export const ruleOf = (query: Readonly<Record<string, unknown>>): LabelRule =>
  Object.fromEntries(fields.map(key => [key, typeof query[key] === 'string' && query[key] ? query[key] : null])) as unknown as LabelRule

/** Converts a label's rule to the URL query of the source list. */
export const queryOf = (rule: LabelRule) => Object.fromEntries(fields.flatMap(key => (rule[key] ? [[key, rule[key]]] : [])))

const wordOf = (known: Readonly<Record<string, { word: string }>>, key: string) => known[key]?.word ?? key

/** The condition in words. */
export function sayRule(rule: LabelRule): string {
  const parts = [
    rule.q && `含“${rule.q}”`, rule.division && `区划 ${rule.division}`, rule.state && wordOf(enterpriseStates, rule.state), rule.industry
      && `行业 ${rule.industry}`,
    rule.medium && (rule.medium === 'air' ? '有废气排放口' : '有废水排放口'), rule.tag && `标签 ${rule.tag.split(',').join(' 且 ')}`, rule.kind && `种类 ${rule.kind}`,
    rule.risk && wordOf(words.RiskLevel, rule.risk), rule.credit && wordOf(words.CreditLevel, rule.credit), rule.list && `名单 ${rule.list}`,
  ]
  return parts.filter(Boolean).join('，')
}
