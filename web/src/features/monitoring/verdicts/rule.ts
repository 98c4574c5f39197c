import type { Schemas } from '@/api/served'
import { tabsOf } from '@/ui/list/columns'
import type { StateWord } from '@/ui/tone'

export type RuleRow = Schemas['RuleEndpointsRuleRow']

export const ruleStates: Record<RuleRow['state'], StateWord> = {
  waiting: { word: '待确认', tone: 'bad' },
  confirmed: { word: '已确认', tone: 'good' },
  settled: { word: '不需确认', tone: 'plain' },
}

export const ruleTabs = tabsOf(ruleStates)
