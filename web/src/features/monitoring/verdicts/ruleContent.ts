import { citedInChinese, wordOfValue } from './ruleValues'
import { causeWords, headOfRule, isEnglish, wordOf } from './ruleWords'

type Thing = Record<string, unknown>
export const isThing = (value: unknown): value is Thing => typeof value === 'object' && value !== null && !Array.isArray(value)

/** Whether a text has an English word. Units, formulas and numbers of standards have none. */
export const hasEnglish = (text: string) => /[a-z]{4}|^[a-z]{3}\b(?!\/)/.test(text) && !/^(#|pp[mb]$)/.test(text)

/** Fields that only the program uses to find an item, or that repeat what stands beside them in Chinese. Where they are English they are not shown. */
const forTheProgram = new Set([
  'code', 'id', 'key', 'note', 'same_as', 'setting', 'acts', 'refusals', 'dataset', 'forecast', 'where', 'verdict', 'named_by', 'formula',
  'paths', 'supplements', 'standing',
])

/** The steps of a cross-check are for the program; its rule says the same in words. */
const saidByRule = new Set(['steps', 'findings'])

/** Fields that mean something else in one kind of file than in the others. */
const wordsByKind: Partial<Record<string, typeof causeWords>> = {
  'causes': causeWords,
  'cross-checks': { tables: '所需的表', tolerances: '容差', explanations: '可能的正常原因', next_step: '怎样核查', per: '分期', reopens: '有新记录时重新列出' },
  'yearly-report': { tables: '各表', parts: '是哪几项的合计', money: '是金额' },
  'patterns': { causes: '异常的原因' },
  'violation-elements': { elements: '要件', measured: '须有监测报告或者自动监测数据', kinds: '证据种类' },
}

/** The names that a file gives to its own codes. */
function namesIn(part: unknown, names: Map<string, string>) {
  if (isThing(part)) {
    const [code, name] = [part.code ?? part.id ?? part.key, part.name_zh ?? part.name ?? part.question ?? part.label ?? part.title]
    if (typeof code === 'string' && typeof name === 'string' && hasEnglish(code) && !names.has(code)) names.set(code, name)
  }
  if (typeof part === 'object' && part !== null) for (const inner of Object.values(part)) namesIn(inner, names)
  return names
}

/** A part of a law file as people read it: a text, several of them, or named parts. */
export type Content = string | Content[] | { parts: [name: string, content: Content][] }

const percent = (share: string) => `${Number((Number(share) * 100).toFixed(4))}%`

/** What a law file says below its head, in Chinese. Published files never change, so their English is put into words here. */
export function contentOf(text: string, factors: ReadonlyMap<string, string> = new Map()): Content {
  const file = JSON.parse(text) as Thing
  const kind = file.kind
  const body = Object.fromEntries(Object.entries(file).filter(([key]) => !headOfRule.has(key) && !(kind === 'cross-checks' && saidByRule.has(key))))
  const names = namesIn(body, new Map())

  function said(value: unknown, field: string): Content {
    if (Array.isArray(value)) return value.map(one => said(one, field))
    if (isThing(value)) return { parts: Object.entries(value).filter(([key]) => shows(value, key)).map(([key, inner]) => [labelOf(key), said(inner, key)]) }
    const plain = String(value)
    if (field === 'code' || field === 'id') return plain
    const row = /^(V\d+)\/(\w+)/.exec(plain)
    if (row && kind === 'cross-checks') return row[1]!
    if (row && field !== 'successor') return `${row[1]}（${wordOfValue('regime', row[2]!)}）`
    if (field === 'successor') return plain === 'none' ? '不再处罚' : plain.split('/')[0]!
    if (value !== null && ['day_valid_share', 'flag_normal_share', 'yellow_share'].includes(field)) return percent(plain)
    if (field === 'over' && kind === 'persistence') return Number(plain) === 0 ? '限值' : `限值${percent(plain)}以上`
    if (field === 'least' && kind === 'persistence') return `${plain}次`
    return factors.get(plain) ?? wordOfValue(field, plain) ?? names.get(plain) ?? citedInChinese(plain)
  }
  const nameOf = (key: string) => (wordOf(key) === key ? factors.get(key) ?? names.get(key) ?? wordOfValue('', key) ?? key : wordOf(key))
  const ownWords: Partial<typeof causeWords> = wordsByKind[String(kind)] ?? {}
  const labelOf = (key: string) => ownWords[key] ?? nameOf(key)
  return said(body, '')
}

function shows(thing: Thing, key: string) {
  const value = thing[key]
  if (isEnglish(key, Object.keys(thing))) return false
  // The settings of rulings and the sources of indicators are codes throughout; the sentence beside them says the same.
  if ((key === 'setting' && 'answer' in thing) || (key === 'measure' && 'dataset' in thing)) return false
  if (key === 'item' && 'tiers' in thing) return false
  // The number of a ruling names it in the code alone.
  if (key === 'code' && 'question' in thing && 'answer' in thing) return false
  return !forTheProgram.has(key) || typeof value === 'boolean' || isThing(value) || !/[a-z]{2}/.test(String(value))
}
