/** The table that the form begins with. Where the file does not tell water from air, the officer chooses. */
export function firstTable(tables: readonly { id: string, element?: string | null }[]): string {
  const [first] = tables
  return !first || (first.element && tables.some(one => one.element && one.element !== first.element)) ? '' : first.id
}
