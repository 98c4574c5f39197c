import type { Schemas } from '@/api/served'

/** The table that the form begins with. Where the file does not tell water from air, or the province has several sheets for the tier, the officer chooses. */
export function firstTable(tables: readonly { id: string, element?: string | null, ofTier?: boolean }[]): string {
  const [first] = tables
  if (tables.filter(one => one.ofTier).length > 1) return ''
  return !first || (first.element && tables.some(one => one.element && one.element !== first.element)) ? '' : first.id
}

/** What a grade counts: a range of fines, a grade of a formula, or per cent. */
export const worthOf = (option: Pick<Schemas['DiscretionOption'], 'percent' | 'grade'> & { band?: { said: string } | null }) =>
  option.band?.said ?? (option.grade === null ? `${Number(option.percent.toFixed(2))}%` : `${option.grade}级`)

/** Whether a post imports and corrects tables. */
export const keepsTables = (session: { may: (duty: 'dispatchTasks' | 'confirmRules') => boolean }) =>
  session.may('dispatchTasks') || session.may('confirmRules')
