import type { Ref } from 'vue'
import { useDivisions } from '@/frame/divisions'
import { perform } from '../feedback'
import { paperDate } from '../format'
import { exportKeys, sortKey, type Column, type StateTab } from './columns'
import { printedColumns } from './sheet'
import { BY_DEADLINE, type Filter, type useList } from './useList'
import { usePrinting } from './usePrinting'

/** The most ticked rows that can be exported, since their ids go into a URL. More rows are exported by the filter that found them. */
export const MOST_EXPORTED = 200

interface OutputHow<Row> {
  heading: Readonly<Ref<string>>
  tabs: Readonly<Ref<readonly StateTab[]>>
  allColumns: Readonly<Ref<Column<Row>[]>>
  shownColumns: Readonly<Ref<Column<Row>[]>>
  chosenKeys: Readonly<Ref<string[] | null>>
  /** A column that is not printed, because only the page can draw it. */
  pageOnly: () => Column<Row> | undefined
  filterWords: () => string[]
  opensOn?: Filter
  byDivision: boolean
}

/** Exports and prints a list, each under the conditions that found its rows. */
export function useOutput<Row>(list: ReturnType<typeof useList<Row>>, how: OutputHow<Row>) {
  const [{ filter, state, sort, load }, divisions] = [list, useDivisions()]

  function describeConditions() {
    const [tab, named] = [how.tabs.value.find(one => one.key === state.value), how.filterWords()]
    // A link can set a filter for which the page has no control.
    const isSet = (key: string) => filter[key] && filter[key] !== how.opensOn?.[key]
    const setCount = Object.keys(filter).filter(key => isSet(key) && !['q', 'from', 'to'].includes(key)).length + (state.value && !tab ? 1 : 0)
    return [...tab ? [tab.word] : [], ...named, ...named.length < setCount ? ['另有筛选条件'] : []]
  }

  function describe() {
    const [columns, counts] = [how.allColumns.value, load.data.value?.counts]
    const keys = how.chosenKeys.value ?? columns.filter(column => !column.hidden).map(column => column.key)
    const sortedBy = columns.find(column => sortKey(column) === sort.value.replace(/^-/, ''))
    const states = state.value ? [] : how.tabs.value.filter(one => !one.across && counts?.[one.key])
    // Tabs that overlap or leave rows out would not add up to the total.
    const addsUp = states.reduce((sum, one) => sum + counts![one.key]!, 0) === load.data.value?.total
    return {
      title: how.heading.value, columns: printedColumns(columns.filter(column => column !== how.pageOnly()), keys),
      order: sort.value === BY_DEADLINE ? '期限近的在前' : sortedBy && `按${sortedBy.label}${sort.value.startsWith('-') ? '降序' : '升序'}`,
      totals: addsUp ? states.map(one => `${one.word} ${counts![one.key]} 条`) : [],
      conditions: [
        how.byDivision && divisions.chosenName, how.byDivision && divisions.segment && `污染源标签“${divisions.segment}”`, filter.q && `搜索“${filter.q}”`,
        `${filter.from ? `自${paperDate(filter.from)}` : ''}${filter.to ? `至${paperDate(filter.to)}` : ''}`, ...describeConditions(),
      ].filter(words => typeof words === 'string').filter(Boolean),
    }
  }

  return {
    ...usePrinting<Row>({ total: () => load.data.value?.total ?? 0, all: list.all, describe }),
    save: (format: 'xlsx' | 'csv', onlyShown: boolean) =>
      list.save(format, { columns: onlyShown ? exportKeys(how.shownColumns.value) : [], conditions: describeConditions() }),
    saveTicked: (only: string[]) => perform(() => list.save('xlsx', { only, conditions: ['所选记录'] })),
  }
}
