<script setup lang="ts" generic="const P extends string, Row extends object = RowOf<P> & object">
import { Search } from '@element-plus/icons-vue'
import { computed, inject, nextTick, ref, shallowRef, useSlots, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import type { Query } from '@/api/client'
import type { Lists, QueryOf, RowOf } from '@/api/served'
import type { Topic } from '@/api/words'
import { useDivisions } from '@/frame/divisions'
import { useSession } from '@/frame/session'
import CodeLink from './CodeLink.vue'
import FormDrawer from './FormDrawer.vue'
import { describeFilters } from './list/filterWords'
import ListCell from './list/ListCell.vue'
import ListHeading from './list/ListHeading.vue'
import ListSheet from './list/ListSheet.vue'
import ListSummary from './list/ListSummary.vue'
import ListTools from './list/ListTools.vue'
import RowStep from './list/RowStep.vue'
import SavedViews from './list/SavedViews.vue'
import { printedColumns } from './list/sheet'
import StateTabs from './list/StateTabs.vue'
import StepSentence from './list/StepSentence.vue'
import { SUMMARY_ROWS, summaryKey } from './list/summary'
import { usePrinting } from './list/usePrinting'
import {
  exportKeys, fittingColumns, forOnePlant, headOf, isFigure, sharedWidths, sortKey, valueOf, type Column, type Empty, type StateTab,
} from './list/columns'
import { columnsOf, declaredAt, stepOf, type ColumnKey, type Look } from './list/declared'
import OfferedFilters from './list/OfferedFilters.vue'
import { useCellWidths } from './list/useCellWidths'
import { useList, type Filter, type ListView } from './list/useList'
import { useTicks } from './list/useTicks'
import BulkBar from './bulk/BulkBar.vue'
import BulkResult from './bulk/BulkResult.vue'
import type { OwnForms } from './bulk/offers'
import { MOST_TICKED } from './bulk/useBulkAction'
import PageButton from './PageButton.vue'
import { useRemembered } from './remembered'
import { useWidth } from './list/useWidth'
import { perform } from './feedback'
import EmptyState from './EmptyState.vue'
import { paperDate, plainText, toMillis } from './format'

type Conditions = Partial<Record<keyof QueryOf<P> & string, string>>

/**
 * A list as people know it: filters, counts per state, the next step of each row, a table with frozen name and action columns, column chooser,
 * density, paging and sorting on the server, export, print. A row opens the drawer, or its page.
 * Columns, tabs, filters, first order and topic come from the server's declaration of the list; each prop of that name overrides it.
 */
const props = withDefaults(defineProps<{
  /** Remembers this person's filters, columns and density under this name. */
  name: string
  /** Only where it is not the name of the page. */
  title?: string
  /** List endpoint, e.g. `/api/sources`; export is the same path with `/export`. */
  path: P & Lists<Row, P>
  /** Only for a list that the server does not declare. */
  columns?: Column<Row>[]
  /** The columns shown at first, where they are not the declared ones in their order. */
  shows?: readonly ColumnKey<P>[]
  /** Changes to single columns. */
  looks?: Partial<Record<ColumnKey<P>, Look<NoInfer<Row>>>>
  /** A column that only the page shows and no export has, after the declared one that is named. */
  adds?: { after: ColumnKey<P>, column: Column<NoInfer<Row>> | undefined }
  /** The filters in the slot `more`; the button shows how many of them are set. */
  behind?: (keyof QueryOf<P> & string)[]
  rowKey?: string
  states?: StateTab[]
  /** The initial filter values. `q` is always present. */
  initial?: Conditions
  /** The conditions implied by the page's name; they apply whenever the page is opened without conditions in its URL. */
  opensOn?: Conditions
  /** The URL conditions that identify this list; 重置 does not clear them. */
  keptFilters?: string[]
  /** Words inside the search field: what can be searched. */
  searchFor?: string
  /** The live topic that makes the list reload. */
  topic?: Topic
  sort?: string
  byDivision?: boolean
  /** Rows can be ticked for the slot `bulk`. Rows with a state machine can be ticked anyway, by whoever may take actions on them. */
  selectable?: boolean
  /** Forms of bulk actions that the server does not describe. */
  manyForms?: OwnForms
  /** Address of a row's own page. */
  rowPath?: (row: Row) => string
  /** Title of the drawer. */
  rowTitle?: (row: Row) => string
  empty?: Empty
  /** Rows are compact until the user chooses otherwise. */
  dense?: boolean
  /** Marks a row: a CSS class. */
  rowClass?: (row: Row) => string
}>(), {
  behind: () => [], rowKey: 'id', columns: undefined, shows: undefined, looks: undefined, adds: undefined, states: undefined,
  initial: () => ({}), searchFor: '名称、编号', topic: undefined, sort: undefined,
  title: undefined, opensOn: undefined, keptFilters: undefined, byDivision: true, selectable: undefined, manyForms: undefined,
  rowPath: undefined, rowTitle: undefined, empty: undefined, rowClass: undefined,
})
const emit = defineEmits<{ open: [row: Row] }>()
defineSlots<{
  [cell: `cell-${string}`]: (props: { row: Row }) => unknown
  /** Filters besides the search field. */
  filters?: (props: { filter: Conditions, state: string }) => unknown
  /** Filters that few need, behind 更多筛选. */
  more?: (props: { filter: Conditions, state: string }) => unknown
  /** Buttons at the right of the head: 新增 … */
  actions?: (props: { reload: () => Promise<void> }) => unknown
  /** Right column, frozen. */
  'row-actions'?: (props: { row: Row, reload: () => Promise<void> }) => unknown
  drawer?: (props: { row: Row, reload: () => Promise<void>, close: () => void }) => unknown
  bulk?: (props: { rows: Row[], reload: () => Promise<void> }) => unknown
  /** Replaces the tabs. `asked` is the query that the list sends to the server. */
  states?: (props: { state: string, filter: Conditions, asked: Query, show: (state: string) => void }) => unknown
  /** Between head and table: a note, a chart, a sum. */
  above?: (props: { filter: Conditions, counts?: Readonly<Record<string, number>> }) => unknown
  /** Left of the paging: sums, notes. */
  foot?: () => unknown
}>()

const slots = useSlots()
const [route, router, divisions] = [useRoute(), useRouter(), useDivisions()]
const heading = computed(() => props.title ?? route.meta.title ?? '')
const declared = declaredAt(props.path)
const givenColumns = computed(() => props.columns ?? columnsOf<Row>(declared!, props.shows, props.looks)
  .flatMap(column => (props.adds?.column && column.key === props.adds.after ? [column, props.adds.column] : [column])))
const session = useSession()
const allColumns = computed(() => (session.onlyPlant ? forOnePlant(givenColumns.value, key => `cell-${key}` in slots) : givenColumns.value))
const tabs = computed(() => props.states ?? declared?.tabs ?? [])
const offeredFilters = declared?.filters ?? []
const hasSteps = declared?.steps ?? false
const firstSort = props.sort ?? declared?.sort
const tellTotal = inject(summaryKey, undefined)
const list = useList<Row>({
  name: props.name, path: props.path, initial: { q: '', ...Object.fromEntries(offeredFilters.map(({ key }) => [key, ''])), ...props.initial },
  opensOn: props.opensOn as Filter | undefined, keptFilters: props.keptFilters, states: tabs.value, byDivision: props.byDivision, topic: props.topic
    ?? declared?.topic,
  sort: firstSort, cells: declared && true, leading: tellTotal && SUMMARY_ROWS,
})
const { filter, state, page, size, sort: sorted, load, filtered } = list
const { many, state: ticking, idOf, tick, tickAll, selected } = useTicks<Row>({
  duties: declared?.many, rows: () => rows.value, total: () => total.value, all: () => list.all(MOST_TICKED),
  forms: () => props.manyForms, done: load.reload,
  thingOf: row => ({ id: String((row as Record<string, unknown>)[props.rowKey]), name: nameOf(row), path: props.rowPath?.(row) }),
})
const hasTicks = computed(() => ticking.acts || (props.selectable ?? declared?.ticks ?? false))
const VERDICT_WIDTH = 210
const STEP_WIDTH = 176
const hasVerdicts = computed(() => many.chosen !== undefined)

const chosenKeys = useRemembered<string[] | null>(`columns.${props.name}`, null)
const table = ref<HTMLElement>()
const width = useWidth(table)
// A page with buttons of its own in the rows offers the steps there.
// Few rows name who is awaited in their own sentence.
const showsSteps = computed(() => hasSteps && !slots['row-actions'] && !hasVerdicts.value
  && rows.value.some(row => (hasFew.value && !narrow.value ? stepOf(row)?.mine : stepOf(row))))
const freeWidth = computed(() => width.value - (hasTicks.value ? 42 : 0) - (hasVerdicts.value ? VERDICT_WIDTH : 0) - (slots['row-actions'] ? 130 : 0)
  - (showsSteps.value ? STEP_WIDTH : 0))
const fittingKeys = computed(() => fittingColumns(allColumns.value, freeWidth.value))
const shownKeys = computed({ get: () => chosenKeys.value ?? fittingKeys.value, set: (keys: string[] | null) => { chosenKeys.value = keys } })
// On a phone a table would show only a few characters of each row, so every row becomes a card.
const narrow = computed(() => width.value > 0 && width.value < 560)
const CARD_COLUMNS = 5
const density = useRemembered<'default' | 'small'>(`density.${props.name}`, props.dense ? 'small' : 'default')
const openedRow = shallowRef<Row>()
const drawer = ref(false)

const first = computed(() => allColumns.value[0]!)
const otherColumns = computed(() => allColumns.value.slice(1).filter(column => shownKeys.value.includes(column.key)))
const cellWidths = useCellWidths(table)
const widths = computed(() => sharedWidths([first.value, ...otherColumns.value], freeWidth.value, cellWidths))
const rows = computed(() => load.data.value?.items ?? [])
const total = computed(() => load.data.value?.total ?? 0)
if (tellTotal) watch(load.data, now => now && tellTotal(now.total))
const counts = computed(() => load.data.value?.counts)
const dueOf = (row: Row) => toMillis(stepOf(row)?.dueAt ?? Number.MAX_SAFE_INTEGER)
const mostUrgent = computed(() => rows.value.filter(row => stepOf(row)?.mine).sort((a, b) => dueOf(a) - dueOf(b))[0])
const isMostUrgent = (row: Row) => mostUrgent.value !== undefined && idOf(row) === idOf(mostUrgent.value)

// So few rows are read at a glance. Tabs and filters stay once they were used, and where the list opens on only a part of its rows.
const FEW_ROWS = 5
const PAGE_SIZES = [20, 50, 100]
const wantsFilters = ref(Object.values({ ...props.initial, ...props.opensOn }).some(Boolean))
watch(filtered, is => { wantsFilters.value ||= is }, { immediate: true })
const hasFew = computed(() => !wantsFilters.value && load.data.value !== undefined && total.value <= FEW_ROWS
  && Object.values(counts.value ?? {}).every(count => count <= total.value))
const pagerLayout = computed(() => (total.value <= PAGE_SIZES[0]! ? 'total' : narrow.value ? 'total, prev, pager, next' : 'total, slot, prev, pager, next'))
const toneOf = (key: string) => allColumns.value.find(column => column.kind === 'state' && column.words?.[key])?.words?.[key]?.tone
/** The counts of the states that call for attention. */
const pressingCounts = computed(() => tabs.value.filter(one => counts.value?.[one.key] && ['bad', 'orange', 'near'].includes(toneOf(one.key) ?? ''))
  .map(one => `${one.word} ${counts.value![one.key]} 项`))
/** Whether the list has no rows although no filter is set. */
const isEmpty = computed(() => load.data.value?.total === 0 && !filtered.value)
const order = computed(() => {
  const column = allColumns.value.find(one => sortKey(one) === sorted.value.replace(/^-/, ''))
  return column ? { prop: column.key, order: sorted.value.startsWith('-') ? 'descending' as const : 'ascending' as const } : undefined
})
// More than two offered filters would not fit beside the tabs.
const foldsOffered = offeredFilters.length > 2
const hasMore = computed(() => foldsOffered || slots.more !== undefined)
const moreFilterCount = computed(() => [...props.behind, ...foldsOffered ? offeredFilters.map(({ key }) => key) : []].filter(key => filter[key]).length)
const setFilter = (key: string, value: string) => { filter[key] = value }
const showsMore = ref(false)
const openable = computed(() => slots.drawer !== undefined || props.rowPath !== undefined)
const problem = computed(() => load.problem.value)

const currentView = (): ListView => ({ filter: { ...filter }, state: state.value, sort: sorted.value, columns: [...shownKeys.value], density: density.value })

function applyView(view: ListView) {
  list.arrange(view)
  shownKeys.value = view.columns.filter(key => allColumns.value.some(column => column.key === key))
  density.value = view.density
}

// A third click restores the initial order, except in the column of that order, where it would change nothing.
const sortOrdersOf = (column: Column<Row>): ('ascending' | 'descending' | null)[] =>
  (sortKey(column) === firstSort?.replace(/^-/, '') ? ['ascending', 'descending'] : ['ascending', 'descending', null])

function onSortChange({ prop, order: way }: { prop: string | null, order: string | null }) {
  const column = allColumns.value.find(one => one.key === prop)
  sorted.value = column && way ? (way === 'descending' ? '-' : '') + sortKey(column) : firstSort ?? ''
}

function nameOf(row: Row): string {
  const value = valueOf(first.value, row)
  return typeof value === 'string' ? first.value.words?.[value]?.word ?? value : props.rowTitle?.(row) ?? heading.value
}
const classOf = (row: Row) => `${props.rowClass?.(row) ?? ''}${many.verdict(idOf(row)) ? ' cannot' : ''}`

const filterForm = ref<HTMLElement>()
function describeConditions() {
  const tab = tabs.value.find(one => one.key === state.value)
  const named = describeFilters(filterForm.value!).map(words => (words === '我的' ? '待本人办理' : words))
  // A link can set a filter for which the page has no control.
  const isSet = (key: string) => filter[key] && filter[key] !== (props.opensOn as Filter | undefined)?.[key]
  const setCount = Object.keys(filter).filter(key => isSet(key) && !['q', 'from', 'to'].includes(key)).length + (state.value && !tab ? 1 : 0)
  return [...tab ? [tab.word] : [], ...named, ...named.length < setCount ? ['另有筛选条件'] : []]
}
const save = (format: 'xlsx' | 'csv', onlyShown: boolean) =>
  list.save(format, { columns: onlyShown ? exportKeys([first.value, ...otherColumns.value]) : [], conditions: describeConditions() })

const { sheet, print } = usePrinting<Row>({
  total: () => total.value, all: list.all,
  describe() {
    const keys = chosenKeys.value ?? allColumns.value.filter(column => !column.hidden).map(column => column.key)
    const sortedBy = allColumns.value.find(column => column.key === order.value?.prop)
    const states = state.value ? [] : tabs.value.filter(one => !one.across && counts.value?.[one.key])
    // Tabs that overlap or leave rows out would not add up to the total.
    const addsUp = states.reduce((sum, one) => sum + counts.value![one.key]!, 0) === total.value
    return {
      title: heading.value, columns: printedColumns(allColumns.value.filter(column => column !== props.adds?.column), keys),
      order: sortedBy && `按${sortedBy.label}${order.value?.order === 'descending' ? '降序' : '升序'}`,
      totals: addsUp ? states.map(one => `${one.word} ${counts.value![one.key]} 条`) : [],
      conditions: [
        props.byDivision && divisions.chosenName, props.byDivision && divisions.segment && `污染源标签“${divisions.segment}”`, filter.q && `搜索“${filter.q}”`,
        `${filter.from ? `自${paperDate(filter.from)}` : ''}${filter.to ? `至${paperDate(filter.to)}` : ''}`, ...describeConditions(),
      ].filter(words => typeof words === 'string').filter(Boolean),
    }
  },
})

// The most ticked rows that can be exported, since their ids go into a URL. More rows are exported by the filter that found them.
const MOST_EXPORTED = 200
const exportTicked = () => perform(() => list.save('xlsx', { only: many.things.map(thing => thing.id), conditions: ['所选记录'] }))

watch(state, () => many.clear())
watch(list.ticksAll, wanted => {
  list.ticksAll.value = false
  if (wanted && hasTicks.value) void nextTick(load.reload).then(tickAll)
}, { immediate: true })

async function afterBulk() {
  many.clear()
  await load.reload()
}

async function open(row: Row) {
  emit('open', row)
  if (slots.drawer) {
    openedRow.value = row
    await nextTick()
    drawer.value = true
  }
  else if (props.rowPath) {
    await router.push(props.rowPath(row))
  }
}

defineExpose({ reload: load.reload, filter, state, rows })
</script>

<template>
  <ListSummary v-if="tellTotal" v-slot="{ column, row }" :title="heading" :columns="allColumns" :rows="rows" :total="total" :problem="problem?.title"
    :row-path="rowPath">
    <slot :name="`cell-${column.key}`" :row="row">
      <RouterLink v-if="column === first && rowPath" :to="rowPath(row)" @click.stop><ListCell :column="column" :row="row" /></RouterLink>
      <ListCell v-else :column="column" :row="row" />
    </slot>
  </ListSummary>
  <div v-else class="list-page print-whole" :class="{ few: hasFew }">
    <header class="head">
      <ListHeading :title="heading" :has-steps="hasSteps" :pressing="pressingCounts" />
      <div class="actions no-print">
        <div class="tools">
          <el-button v-if="hasFew && !isEmpty" :icon="Search" @click="wantsFilters = true">筛选</el-button>
          <SavedViews v-if="!hasFew" :list="name" :now="currentView" @apply="applyView" />
          <ListTools v-model:shown="shownKeys" v-model:density="density" @restore="shownKeys = null" :columns="allColumns" :total="total"
            :save="save" :print="print" @reload="load.reload()" />
        </div>
        <slot name="actions" :reload="load.reload" />
      </div>
    </header>
    <div v-show="!hasFew || $slots.filters" class="bar no-print">
      <StateTabs v-if="tabs.length && !$slots.states && !hasFew" v-model="state" :tabs="tabs" :counts="counts" :tone-of="toneOf" />
      <form ref="filterForm" class="filters" role="search" @submit.prevent="load.reload()">
        <template v-if="!hasFew">
          <el-switch v-if="hasSteps" :model-value="filter.waitsForMe === 'true'" active-text="我的" aria-label="我的" title="仅显示待您办理的事项"
            @change="on => { filter.waitsForMe = on ? 'true' : '' }" />
          <el-input v-model="filter.q" clearable :placeholder="searchFor" :aria-label="`搜索：${searchFor}`" class="search" />
          <OfferedFilters v-if="!foldsOffered" :offered="offeredFilters" :filter="filter" @set="setFilter" />
        </template>
        <slot name="filters" :filter="filter as Conditions" :state="state" />
        <el-button v-if="hasMore && !hasFew" :type="moreFilterCount ? 'primary' : ''" plain :aria-expanded="showsMore" @click="showsMore = !showsMore">
          更多筛选{{ moreFilterCount ? `（${moreFilterCount}）` : '' }}
        </el-button>
        <el-button v-if="filtered" text @click="list.reset()">重置</el-button>
        <div v-if="hasMore && (showsMore || moreFilterCount)" v-show="showsMore" class="behind">
          <OfferedFilters v-if="foldsOffered" :offered="offeredFilters" :filter="filter" @set="setFilter" />
          <slot name="more" :filter="filter as Conditions" :state="state" />
        </div>
      </form>
    </div>
    <p v-if="rows.length < total" class="only-printed">此处仅为 {{ total }} 条中的 {{ rows.length }} 条。如需打印全部，请点击列表右上角的“打印”。</p>
    <slot name="states" :state="state" :filter="filter as Conditions" :asked="list.narrowed.value" :show="key => { state = key }" />
    <slot name="above" :filter="filter as Conditions" :counts="counts ?? undefined" />
    <EmptyState v-if="problem && !load.data.value" class="box" :kind="problem.status === 403 ? 'no-right' : 'error'" :title="problem.title"
      :detail="problem.detail" :code="problem.code">
      <el-button @click="load.reload()">重试</el-button>
    </EmptyState>
    <div v-else ref="table" class="table print-whole" :class="{ ticked: many.things.length }">
      <div class="fill print-whole">
        <p v-if="problem" class="stale" role="status">未能更新：{{ problem.title.replace(/。$/, '') }}（<CodeLink :code="problem.code" />），以下为更新前的数据。</p>
        <ul v-if="narrow && rows.length" class="cards">
          <li v-for="(row, at) in rows" :key="at" :class="[rowClass?.(row), { openable }]" @click="open(row)">
            <div class="first">
              <slot :name="`cell-${first.key}`" :row="row">
                <RouterLink v-if="rowPath && !$slots.drawer" :to="rowPath(row)" @click.stop><ListCell :column="first" :row="row" /></RouterLink>
                <button v-else-if="openable" type="button" class="as-link" @click.stop="open(row)"><ListCell :column="first" :row="row" /></button>
                <ListCell v-else :column="first" :row="row" />
              </slot>
            </div>
            <dl>
              <div v-for="column in otherColumns.slice(0, CARD_COLUMNS)" :key="column.key">
                <dt>{{ headOf(column) }}</dt><dd><slot :name="`cell-${column.key}`" :row="row"><ListCell :column="column" :row="row" /></slot></dd>
              </div>
            </dl>
            <RowStep v-if="showsSteps && stepOf(row)" :step="stepOf(row)" :urgent="isMostUrgent(row)" />
            <div v-if="$slots['row-actions']" class="row-actions" @click.stop><slot name="row-actions" :row="row" :reload="load.reload" /></div>
          </li>
        </ul>
        <el-table v-else v-loading="load.loading.value && !load.data.value" :data="rows" :row-key="rowKey" :height="hasFew ? undefined : '100%'"
          :size="density" :show-header="!isEmpty" :default-sort="order" :class="{ openable }" :row-class-name="({ row }: { row: Row }) => classOf(row)"
          @sort-change="onSortChange" @row-click="open">
          <!-- The library tries each column out with an empty row of index -1. -->
          <el-table-column v-if="hasTicks" key="ticks" width="42" fixed="left" class-name="tick no-print">
            <template #header>
              <el-checkbox :model-value="ticking.whole" :indeterminate="ticking.onPage > 0 && !ticking.whole" :disabled="!rows.length || many.running"
                aria-label="选择所有行" @change="on => tick(rows, Boolean(on))" />
            </template>
            <template #default="{ row, $index }">
              <div v-if="$index >= 0" @click.stop>
                <el-checkbox :model-value="many.has(idOf(row))" :disabled="many.running" aria-label="选择当前行" @change="on => tick([row], Boolean(on))" />
              </div>
            </template>
          </el-table-column>
          <el-table-column :key="first.key" :prop="first.key" :label="headOf(first)" :width="first.width" :min-width="widths[first.key]"
            fixed="left" :sortable="sortKey(first) ? 'custom' : false" :sort-orders="sortOrdersOf(first)" show-overflow-tooltip>
            <template #default="{ row, $index }">
              <slot v-if="$index >= 0" :name="`cell-${first.key}`" :row="row">
                <RouterLink v-if="rowPath && !$slots.drawer" :to="rowPath(row)" @click.stop><ListCell :column="first" :row="row" /></RouterLink>
                <button v-else-if="openable" type="button" class="as-link" @click.stop="open(row)"><ListCell :column="first" :row="row" /></button>
                <ListCell v-else :column="first" :row="row" />
              </slot>
              <StepSentence v-if="hasFew && $index >= 0" :step="stepOf(row)" />
            </template>
          </el-table-column>
          <el-table-column v-for="column in otherColumns" :key="column.key" :prop="column.key" :label="headOf(column)"
            :width="column.width" :min-width="widths[column.key]" :align="isFigure(column) ? 'right' : 'left'"
            :sortable="sortKey(column) ? 'custom' : false" :sort-orders="sortOrdersOf(column)" show-overflow-tooltip
            :class-name="isFigure(column) ? 'number' : ''">
            <template #default="{ row, $index }">
              <slot v-if="$index >= 0" :name="`cell-${column.key}`" :row="row"><ListCell :column="column" :row="row" /></slot>
            </template>
          </el-table-column>
          <el-table-column v-if="hasVerdicts" key="verdict" :label="`能否${many.chosen?.word}`" :width="VERDICT_WIDTH" fixed="right" show-overflow-tooltip>
            <template #default="{ row, $index }"><BulkResult v-if="$index >= 0" :verdict="many.verdict(idOf(row))" /></template>
          </el-table-column>
          <el-table-column v-if="showsSteps" key="step" label="下一步" :width="STEP_WIDTH" fixed="right" show-overflow-tooltip>
            <template #default="{ row, $index }">
              <RowStep v-if="$index >= 0 && (!hasFew || stepOf(row)?.mine)" :step="stepOf(row)" :urgent="isMostUrgent(row)" />
            </template>
          </el-table-column>
          <el-table-column v-if="$slots['row-actions']" label="操作" width="130" fixed="right" class-name="no-print">
            <template #default="{ row, $index }">
              <div v-if="$index >= 0" class="row-actions" @click.stop><slot name="row-actions" :row="row" :reload="load.reload" /></div>
            </template>
          </el-table-column>
          <template #empty>
            <el-skeleton v-if="!load.data.value" :rows="5" animated class="bones" />
            <EmptyState v-else-if="filtered" kind="nothing-found" title="暂无符合条件的记录"
              :detail="filter.q ? `当前按“${plainText(filter.q)}”及所选条件查询，请减少条件后重试。` : '请减少筛选条件后重试。'">
              <el-button @click="list.reset()">重置条件</el-button>
            </EmptyState>
            <EmptyState v-else kind="empty" :title="empty?.title ?? `暂无${heading}`" :detail="empty?.detail">
              <PageButton v-if="empty?.from" :to="empty.from" />
            </EmptyState>
          </template>
        </el-table>
      </div>
    </div>
    <footer v-show="!isEmpty" class="foot">
      <slot name="foot"><span v-if="rows.length && !narrow" class="hint purpose no-print">{{ empty?.detail }}</span></slot>
      <el-pagination v-if="load.data.value" v-model:current-page="page" :page-size="size" :total="total"
        :layout="pagerLayout" :pager-count="narrow ? 5 : 7" size="small" background class="no-print">
        <span class="el-pagination__sizes">
          <el-select v-model="size" size="small" aria-label="每页条数" :options="PAGE_SIZES.map(value => ({ value, label: `${value}条/页` }))" />
        </span>
      </el-pagination>
    </footer>
    <BulkBar :many="many">
      <template #about>
        <span v-if="ticking.elsewhere" class="hint">含本页未显示的 {{ ticking.elsewhere }} 项</span>
        <el-button v-if="many.things.length < total && !many.running" link type="primary" :loading="ticking.fetching" @click="tickAll">
          选择符合条件的全部 {{ total }} 项
        </el-button>
      </template>
      <slot name="bulk" :rows="selected()" :reload="afterBulk" />
      <el-button v-if="ticking.acts && many.things.length <= MOST_EXPORTED" @click="exportTicked">导出所选</el-button>
    </BulkBar>
    <ListSheet v-if="sheet" :sheet="sheet" @printed="sheet = undefined">
      <!-- The columns of a list that is not declared may hold codes that only their slots put into words. -->
      <template #cell="{ column, row, text }">
        <slot v-if="columns && !column.kind && $slots[`cell-${column.key}`]" :name="`cell-${column.key}`" :row="row" />
        <template v-else>{{ text }}</template>
      </template>
    </ListSheet>
    <FormDrawer v-if="$slots.drawer" v-slot="{ close }" v-model="drawer" :title="openedRow ? plainText(rowTitle?.(openedRow) ?? heading) : heading"
      :width="760">
      <template v-if="openedRow">
        <p v-if="rowPath" class="full"><RouterLink :to="rowPath(openedRow)" @click="drawer = false">打开整页 ›</RouterLink></p>
        <slot name="drawer" :row="openedRow" :reload="load.reload" :close="close" />
      </template>
    </FormDrawer>
  </div>
</template>

<style scoped>
.list-page {
  display: flex; flex: 1; flex-direction: column; min-width: 0; background: var(--surface);
  border: 1px solid var(--line); border-radius: var(--radius);
}
.head { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2) var(--gap-4); padding: var(--gap-2) var(--gap-4); }
.bar { display: flex; flex-wrap: wrap; gap: 0 var(--gap-4); padding: 0 var(--gap-4); border-bottom: 1px solid var(--line); }
.filters { display: flex; flex: 1 1 auto; flex-wrap: wrap; gap: var(--gap-2); align-items: center; min-width: 0; padding: 5px 0; }
.filters:empty { display: none; }
.states + .filters, .states + .filters .behind { justify-content: flex-end; }
.filters .search { flex: 1 1 200px; width: 200px; max-width: 256px; }
.behind { display: flex; flex-basis: 100%; flex-wrap: wrap; gap: var(--gap-2); }
.purpose { flex: 1 1 200px; }
.filters :deep(.el-select) { width: 132px; }
.filters :deep(.el-checkbox) { margin-right: var(--gap-2); }
.actions { display: flex; flex-wrap: wrap; gap: var(--gap-2); align-items: center; }
.tools { display: flex; }
.tools :deep(.el-button) { padding: 8px; border-color: transparent; }
.head :deep(.el-button + .el-button) { margin-left: 0; }
.table { position: relative; flex: 1; min-height: 340px; }
.table.ticked { min-height: 150px; }
.table :deep(.el-table--default .el-table__cell) { padding: 6px 0; }
.table :deep(.tick .cell), .table :deep(.tick .el-checkbox) { display: flex; height: 23px; }
.table :deep(.el-table__row.cannot) { --el-table-tr-bg-color: #fdf6e3; }
.fill { position: absolute; top: 0; right: 0; bottom: 0; left: 0; display: flex; flex-direction: column; }
.fill .el-table { flex: 1; min-height: 0; }
/* A few rows take the room that they need, and are written out in full. */
.few { flex: none; }
.few .table { min-height: 0; }
.few .fill { position: static; }
.few .fill .el-table { flex: none; height: auto !important; }
.few .table :deep(.el-table__body .el-table__cell) { padding: 12px 0; }
.few .table :deep(.el-table__body .cell) { white-space: normal; }
.few :deep(.caret-wrapper) { display: none; }
.measuring :deep(.cell) { width: max-content !important; }
.openable :deep(.el-table__row), li.openable { cursor: pointer; }
.cards { flex: 1; min-height: 0; margin: 0; padding: 0; overflow: auto; list-style: none; }
.cards li { padding: var(--gap-3) var(--gap-4); border-bottom: 1px solid var(--line); }
.cards .first { margin-bottom: 4px; font-size: 15px; font-weight: 600; overflow-wrap: anywhere; }
.cards .first .as-link { font-weight: 600; white-space: normal; }
.cards dl { margin: 0; } .cards dl > div { display: flex; gap: var(--gap-3); padding: 1px 0; font-size: 14px; }
.cards dt { flex: none; width: 84px; color: var(--ink-2); } .cards dd { margin: 0; min-width: 0; overflow-wrap: anywhere; }
.only-printed { display: none; }
@media print { .list-page { page: sideways; } .only-printed { display: block; } }
.stale { padding: 6px var(--gap-4); background: #fdf6e3; color: var(--near-text); }
.bones { width: 60vw; max-width: 100%; padding: var(--gap-4); }
.row-actions { display: flex; gap: var(--gap-2); }
.row-actions :deep(.el-button + .el-button) { margin-left: 0; }
.foot {
  display: flex; flex-wrap: wrap; justify-content: flex-end; align-items: center; gap: var(--gap-3);
  min-height: 41px; padding: var(--gap-2) var(--gap-4); border-top: 1px solid var(--line);
}
.foot .el-pagination { flex-wrap: wrap; justify-content: flex-end; row-gap: var(--gap-2); }
.as-link { max-width: 100%; overflow: hidden; text-overflow: ellipsis; text-align: left; }
.full { margin-bottom: var(--gap-3); text-align: right; }
</style>
