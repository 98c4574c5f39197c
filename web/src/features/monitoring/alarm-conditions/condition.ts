import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import type { StateWord } from '@/ui/tone'

export type Term = Schemas['AlarmTerm']

export type Level = Schemas['AlarmLevel']
export type Rule = Schemas['AlarmRule']
export type Scope = Schemas['AlarmScope']

export type Choices = Schemas['ReadConditionChoices']

export type TrialStep = Schemas['TrialStep']
export type TrialView = Schemas['TryConditionView']
export type Trial = Schemas['TrialResult']

export const enabledWords: Record<string, StateWord> = { on: { word: '启用', tone: 'good' }, off: { word: '停用', tone: 'paused' } }

export const stepKinds = words.AlarmEventKind

export const colourWords = { blue: '蓝色', yellow: '黄色', orange: '橙色', red: '红色' } as const
export const colourTones: Record<string, StateWord['tone']> = { blue: 'blue', yellow: 'near', orange: 'orange', red: 'bad' }
export const levelWord = (row: { levelName: string, colour: string }): StateWord =>
  row.levelName ? { word: row.levelName, tone: colourTones[row.colour] } : { word: '正常', tone: 'good' }

export const periods = { realtime: '实时值', minute: '分钟值', hour: '小时值' } as const
export const values = { judged: '折算值（无则实测）', measured: '实测值', converted: '折算值', max: '时段最大值', min: '时段最小值', total: '时段累计值' } as const
export const comparisons = { above: '高于', atLeast: '不低于', below: '低于', atMost: '不高于' } as const
export const measures = { hourLimit: '小时限值的百分比', dayLimit: '日均限值的百分比', number: '数值' } as const
export const weekdays = ['周一', '周二', '周三', '周四', '周五', '周六', '周日']
export const dayKinds = { every: '每天', workdays: '只在工作日', restDays: '仅在休息日和节假日' } as const

export const newComparison = (): Term => ({
  kind: 'compare', factor: '', period: 'hour', value: 'judged', comparison: 'above', measure: 'hourLimit', number: 100, clear: 95,
})
export const newSilence = (): Term => ({ kind: 'noData', factor: '', period: 'realtime', minutes: 60 })
export const newGroup = (): Term => ({ kind: 'any', terms: [newComparison()] })
export const newLevel = (name: string, colour: Level['colour']): Level => ({
  name, colour, when: { kind: 'all', terms: [newComparison()] }, holdMinutes: 0, clearMinutes: 60,
})

/** Wraps a single comparison in a group, so that another comparison can be added beside it. */
export const grouped = (term: Term): Term => (term.kind === 'all' || term.kind === 'any' ? term : { kind: 'all', terms: [term] })

const leafTerms = (term: Term): Term[] => (term.terms?.length ? term.terms.flatMap(leafTerms) : [term])
/** Of the data periods that a rule uses, the one with the shortest retention. */
export const shortestPeriod = (rule: Rule, daysKept: Choices['daysKept']) =>
  rule.levels.flatMap(level => leafTerms(level.when)).map(leaf => leaf.period ?? 'hour').sort((one, other) => daysKept[one] - daysKept[other])[0] ?? 'hour'
