import { citedInChinese, wordOfValue } from './ruleValues'
import { causeWords, headOfRule, isEnglish, wordOf } from './ruleWords'
import { wordOfStepValue } from './stepValues'

type JsonObject = Record<string, unknown>
export const isThing = (value: unknown): value is JsonObject => typeof value === 'object' && value !== null && !Array.isArray(value)

/** Whether a text has an English word. Units, formulas and numbers of standards have none. */
export const hasEnglish = (text: string) => /[a-z]{4}|^[a-z]{3}\b(?!\/)/.test(text) && !/^(#|pp[mb]$)/.test(text)

/** Fields that only the program uses to find an item, or that repeat a neighbouring Chinese field. They are hidden when their value is English. */
const internalFields = new Set([
  'code', 'id', 'key', 'note', 'same_as', 'setting', 'acts', 'refusals', 'dataset', 'forecast', 'where', 'verdict', 'named_by', 'formula',
  'paths', 'supplements', 'standing',
])

/** The steps of a cross-check are for the program and are hidden; its rule describes them in words. */
const crossCheckFields = new Set(['steps', 'findings'])

/** Fields that mean something else in one kind of file than in the others. */
const wordsByKind: Partial<Record<string, typeof causeWords>> = {
  'standard-changes': { moves: '类别的变化', from: '原类别', to: '改按的类别' },
  'standard-scopes': { general: '各行业通用' },
  'grab-samples': { says: '规定' },
  'causes': causeWords,
  'cross-checks': { tables: '所需的表', tolerances: '容差', explanations: '可能的正常原因', next_step: '核查方法', per: '分期', reopens: '有新记录时重新列出',
    counts_reports: '按年统计存疑的报告' },
  'duties': { duties: '对办案的要求', words: '条文', covers: '一并涉及的款、项', repeats: '与下列要求相同', case: '示例', not_binding: '不约束办案的条文', provisions: '条、款、项' },
  'recorded-steps': {
    steps: '事项', direct_first: '应先直接送达', day: '办理日期', hours: '实施时间的限制', question: '所填的时间', until: '至', unless: '例外', form: '形式', to: '致',
  },
  'yearly-report': { tables: '各表', parts: '合计所含项目', money: '是金额' },
  'curb-grounds': { grounds: '情形', needs: '须查明的事实', toxic_words: '有毒物质的识别用语', toxic_times: '达到限值的倍数', earlier_penalties: '此前受处罚的次数' },
  'patterns': { causes: '异常的原因' },
  'seizure-grounds': {
    grounds: '查封、扣押的情形', causes: '案由', signs: '违法事实中表明可能属于该情形的用语', all_causes: '适用于各类之外的全部案由', cause_groups: '案由的类别',
    supply_words: '表明居民生活水电的用语', unseizable_words: '表明证照、印章或钱款的用语',
    rules_out: '不可能属于的情形', necessity_words: '表明生活必需品的用语', inspect_seals_days: '检视封存情况的间隔（天）',
  },
  'finding-links': {
    findings: '检查发现', details: '发现的细节', noise_causes: '噪声超标的案由', asked_for: '清单问题的案由', buttons: '选中的情况', cause: '案由', causes: '案由',
    question: '清单问题', answers: '答案', blank: '填空', known_fact: '裁量情节', says: '文书用语', begins_act: '是行为的起始日', ends_act: '是行为的终了日',
    unless_permit: '案卷中有排污许可证时不推定',
  },
  'violation-elements': { elements: '要件', measured: '须有监测报告或自动监测数据', kinds: '证据种类' },
}

/** Collects the names that a file gives to its own codes. */
function collectNames(part: unknown, names: Map<string, string>) {
  if (isThing(part)) {
    const [code, name] = [part.code ?? part.id ?? part.key, part.name_zh ?? part.name ?? part.question ?? part.label ?? part.title]
    if (typeof code === 'string' && typeof name === 'string' && hasEnglish(code) && !names.has(code)) names.set(code, name)
  }
  if (typeof part === 'object' && part !== null) for (const inner of Object.values(part)) collectNames(inner, names)
  return names
}

/** Part of a law file in readable form: a text, a list, or named parts. */
export type Content = string | Content[] | { parts: [name: string, content: Content][] }

const formatPercent = (share: string) => `${Number((Number(share) * 100).toFixed(4))}%`

/** The content of a law file without its header, in Chinese. Published files never change, so their English is translated here. */
export function contentOf(text: string, factors: ReadonlyMap<string, string> = new Map()): Content {
  const file = JSON.parse(text) as JsonObject
  const kind = file.kind
  const body = Object.fromEntries(Object.entries(file).filter(([key]) => !headOfRule.has(key) && !(kind === 'cross-checks' && crossCheckFields.has(key))))
  const names = collectNames(body, new Map())

  function translate(value: unknown, field: string): Content {
    if (Array.isArray(value)) return value.map(one => translate(one, field))
    if (isThing(value)) return { parts: Object.entries(value).filter(([key]) => isFieldShown(value, key)).map(([key, inner]) =>
      [labelOf(key), translate(inner, key)]) }
    const valueText = String(value)
    if (field === 'code' || field === 'id') return valueText
    const row = /^(V\d+)\/(\w+)/.exec(valueText)
    if (row && kind === 'cross-checks') return row[1]!
    if (row && field !== 'successor') return `${row[1]}（${wordOfValue('regime', row[2]!)}）`
    if (field === 'successor') return valueText === 'none' ? '不再处罚' : valueText.split('/')[0]!
    if (value !== null && ['day_valid_share', 'flag_normal_share', 'yellow_share'].includes(field)) return formatPercent(valueText)
    if (field === 'over' && kind === 'persistence') return Number(valueText) === 0 ? '限值' : `限值${formatPercent(valueText)}以上`
    if (field === 'least' && kind === 'persistence') return `${valueText}次`
    const stepWord = kind === 'recorded-steps' ? wordOfStepValue(field, valueText) : undefined
    return stepWord ?? factors.get(valueText) ?? wordOfValue(field, valueText) ?? names.get(valueText) ?? citedInChinese(valueText)
  }
  const nameOf = (key: string) => (wordOf(key) === key ? factors.get(key) ?? names.get(key) ?? wordOfValue('', key) ?? key : wordOf(key))
  const ownWords: Partial<typeof causeWords> = wordsByKind[String(kind)] ?? {}
  const labelOf = (key: string) => ownWords[key] ?? nameOf(key)
  return translate(body, '')
}

function isFieldShown(thing: JsonObject, key: string) {
  const value = thing[key]
  if (isEnglish(key, Object.keys(thing))) return false
  // The settings of rulings and the sources of indicators consist entirely of codes; the sentence beside them gives the same information.
  if ((key === 'setting' && 'answer' in thing) || (key === 'measure' && 'dataset' in thing)) return false
  if (key === 'item' && 'tiers' in thing) return false
  // A link of a finding names items, elements and questions by ids that only the catalogue and the checklists explain.
  if (['item', 'proves', 'question'].includes(key) && ('asked_for' in thing || 'causes' in thing)) return false
  // A ruling's number identifies it only in the source code.
  if (key === 'code' && 'question' in thing && 'answer' in thing) return false
  return !internalFields.has(key) || typeof value === 'boolean' || isThing(value) || !/[a-z]{2}/.test(String(value))
}
