import type { Schemas } from '@/api/served'

/** The table that the form begins with. Where the file does not tell water from air, or the province has several sheets for the tier, the officer chooses. */
export function firstTable(tables: readonly { id: string, element?: string | null, ofTier?: boolean }[]): string {
  const [first] = tables
  if (tables.filter(one => one.ofTier).length > 1) return ''
  return !first || (first.element && tables.some(one => one.element && one.element !== first.element)) ? '' : first.id
}

/** A grade's value as text: a range of fines, a grade in a formula, or a percentage. */
export const worthOf = (option: Pick<Schemas['DiscretionOption'], 'percent' | 'grade'> & { band?: { said: string } | null }) =>
  option.band?.said ?? (option.grade === null ? `${Number(option.percent.toFixed(2))}%` : `${option.grade}级`)

/** What is sent in place of a grade for a factor that does not apply; the server has it as `DiscretionFactor.NotApplicable`. */
export const notApplicable = 'n/a'

/** The choices of a factor, for a select. */
export const gradesOf = (factor: Schemas['DiscretionFactor']) => [
  ...factor.options.map(option => ({ value: option.id, label: `${worthOf(option)}：${option.text}` })),
  ...factor.mayNotApply ? [{ value: notApplicable, label: '不涉及（已查明本案无该情节，不计入）' }] : [],
]

export const adjustments: Record<Schemas['AdjustmentKind'], string> = { none: '不作调整', heavier: '从重', lighter: '从轻', mitigated: '减轻' }

const ways: [Schemas['RoundingWay'], string][] = [['down', '向下取整'], ['nearest', '四舍五入'], ['up', '向上取整']]

/** The rules by which a table may round its fine, by their words. */
export const roundings = new Map<string, Schemas['FineRounding']>(ways.flatMap(([way, word]) =>
  ['元', '十元', '百元', '千元', '万元'].map((unit, at) => [`${word}到${unit}`, { way, unit: 10 ** at }] as const)))

/** Whether a post imports and corrects tables. */
export const keepsTables = (session: { may: (duty: 'dispatchTasks' | 'confirmRules') => boolean }) =>
  session.may('dispatchTasks') || session.may('confirmRules')

/** A sentence of a table's rule, with the names and signs of a formula as they are written on paper. */
export const ruleInChinese = (sentence: string) => (sentence.includes('罚款 = ')
  ? sentence.replace(/（LOW、HIGH.*?）/, '').replace(/\bLOW\b/g, '法定最低额').replace(/\bHIGH\b/g, '法定最高额').replace(/\*/g, '×').replace(/\//g, '÷')
  : sentence)
