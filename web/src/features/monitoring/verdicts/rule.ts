import type { Schemas } from '@/api/served'
import { tabsOf } from '@/ui/list/columns'
import type { StateWord } from '@/ui/tone'

export type RuleRow = Schemas['RuleEndpointsRuleRow']

export const ruleStates: Record<RuleRow['state'], StateWord> = {
  waiting: { word: '待确认', tone: 'near' },
  confirmed: { word: '已确认', tone: 'good' },
  settled: { word: '不需确认', tone: 'plain' },
}

/** Whether the rule is a setting of the program itself, which has no original text to compare with. */
export const isSetting = (rule: RuleRow) => rule.provenance === 'setting' || rule.provenance === 'ownSetting' || rule.document === '本系统设置'

/** Label of the button that confirms these rules. */
export const confirmWord = (rules: RuleRow[]) => (rules.length > 0 && rules.every(isSetting) ? '确认设置' : '核对原文并确认')

export const ruleTabs = tabsOf(ruleStates)
