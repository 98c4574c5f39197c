<script setup lang="ts" generic="const P extends string, Row extends object = RowOf<P> & object">
import { Search } from '@element-plus/icons-vue'
import { computed, inject, nextTick, ref, shallowRef, useSlots, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import type { Query } from '@/api/client'
import type { Lists, QueryOf, RowOf } from '@/api/served'
import type { Topic } from '@/api/words'
import { useSession } from '@/frame/session'
import CodeLink from './CodeLink.vue'
import FormDrawer from './FormDrawer.vue'
import LinkedCell from './list/LinkedCell.vue'
import ListCards from './list/ListCards.vue'
import ListFilters from './list/ListFilters.vue'
import ListHeading from './list/ListHeading.vue'
import ListLead from './list/ListLead.vue'
import ListSheet from './list/ListSheet.vue'
import ListSummary from './list/ListSummary.vue'
import ListTools from './list/ListTools.vue'
import ListTable from './list/ListTable.vue'
import SavedViews from './list/SavedViews.vue'
import StateTabs from './list/StateTabs.vue'
import { SUMMARY_ROWS, summaryKey } from './list/summary'
import { MOST_EXPORTED, useOutput } from './list/useOutput'
import { countAll, fittingColumns, FIXED_WIDTHS, forOnePlant, sayCounts, sharedWidths, valueOf, type Column, type Empty, type StateTab } from './list/columns'
import { columnsOf, declaredAt, stepOf, type ColumnKey, type Look } from './list/declared'
import { useCellWidths } from './list/useCellWidths'
import { BY_DEADLINE, FEW_ROWS, UNFINISHED, useList, type Filter, type ListView } from './list/useList'
import { useTicks } from './list/useTicks'
import BulkBar from './bulk/BulkBar.vue'
import type { OwnForms } from './bulk/offers'
import { MOST_TICKED } from './bulk/useBulkAction'
import PageButton from './PageButton.vue'
import { useRemembered } from './remembered'
import { useWidth } from './list/useWidth'
import EmptyState from './EmptyState.vue'
import { plainText, toMillis } from './format'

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
  /** The tab that the list opens on while it has rows. Rows with steps open on the unfinished ones; a register that is read as a whole gives `all`. */
  opensAt?: string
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
  /** What matters and what to do next, shown while no filter is set. `total` counts the rows of all tabs, and `rows` are given if the page holds them all. */
  lead?: (found: { counts: Readonly<Record<string, number>>, total: number, rows?: Row[], say: typeof sayCounts }) => string | false | undefined
  /** Rows are compact until the user chooses otherwise. */
  dense?: boolean
  /** Marks a row: a CSS class. */
  rowClass?: (row: Row) => string
}>(), {
  behind: () => [], rowKey: 'id', columns: undefined, shows: undefined, looks: undefined, adds: undefined, states: undefined,
  initial: () => ({}), searchFor: '名称、编号', topic: undefined, sort: undefined,
  title: undefined, opensOn: undefined, opensAt: undefined, keptFilters: undefined, byDivision: true, selectable: undefined, manyForms: undefined,
  rowPath: undefined, rowTitle: undefined, empty: undefined, lead: undefined, rowClass: undefined,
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
const [route, router] = [useRoute(), useRouter()]
const heading = computed(() => props.title ?? route.meta.title ?? '')
const declared = declaredAt(props.path)
const givenColumns = computed(() => props.columns ?? columnsOf<Row>(declared!, props.shows, props.looks)
  .flatMap(column => (props.adds?.column && column.key === props.adds.after ? [column, props.adds.column] : [column])))
const session = useSession()
const allColumns = computed(() => (session.onlyPlant ? forOnePlant(givenColumns.value, key => `cell-${key}` in slots) : givenColumns.value))
const offeredFilters = declared?.filters ?? []
const hasSteps = declared?.steps ?? false
const isWork = hasSteps && !props.opensAt
const ownTabs = computed(() => props.states ?? declared?.tabs ?? [])
const opening = props.opensAt ?? (isWork && ownTabs.value.length && !props.opensOn ? UNFINISHED : 'all')
const tabs = computed(() => (opening === UNFINISHED ? [{ key: UNFINISHED, word: '未办结', across: true }, ...ownTabs.value] : ownTabs.value))
const firstSort = props.sort ?? (isWork ? BY_DEADLINE : declared?.sort)
const tellTotal = inject(summaryKey, undefined)
const list = useList<Row>({
  name: props.name, path: props.path, initial: { q: '', ...Object.fromEntries(offeredFilters.map(({ key }) => [key, ''])), ...props.initial },
  opensOn: props.opensOn as Filter | undefined, keptFilters: props.keptFilters, states: tabs.value, byDivision: props.byDivision, topic: props.topic
    ?? declared?.topic,
  sort: firstSort, cells: declared && true, leading: tellTotal && SUMMARY_ROWS, opening: opening === 'all' || tellTotal ? undefined : opening,
})
const { filter, state, page, size, sort: sorted, load, filtered } = list
const ticks = useTicks<Row>({
  duties: declared?.many, rows: () => rows.value, total: () => total.value, all: () => list.all(MOST_TICKED),
  forms: () => props.manyForms, done: load.reload,
  thingOf: row => ({ id: String((row as Record<string, unknown>)[props.rowKey]), name: nameOf(row), path: props.rowPath?.(row) }),
})
const { many, state: ticking, idOf, tickAll, selected } = ticks
const hasTicks = computed(() => ticking.acts || (props.selectable ?? declared?.ticks ?? false))
const hasVerdicts = computed(() => many.chosen !== undefined)

const chosenKeys = useRemembered<string[] | null>(`columns.${props.name}`, null)
const table = ref<HTMLElement>()
const width = useWidth(table)
// A page with buttons of its own in the rows offers the steps there.
// Few rows name who is awaited in their own sentence.
const showsSteps = computed(() => hasSteps && !slots['row-actions'] && !hasVerdicts.value
  && rows.value.some(row => (hasFew.value && !narrow.value ? stepOf(row)?.mine : stepOf(row))))
// A register in which no row has a next step needs no switch 我的.
const offersMine = computed(() => hasSteps && (isWork || Boolean(filter.waitsForMe) || rows.value.length < total.value || rows.value.some(stepOf)))
const freeWidth = computed(() => width.value - (hasTicks.value ? FIXED_WIDTHS.ticks : 0) - (hasVerdicts.value ? FIXED_WIDTHS.verdict : 0)
  - (slots['row-actions'] ? FIXED_WIDTHS.actions : 0) - (showsSteps.value ? FIXED_WIDTHS.step : 0))
// A column is left out if no row has a value in it. A cell that the page draws may show more than its value.
const isBlank = (column: Column<Row>) => total.value > 0 && rows.value.length === total.value && !slots[`cell-${column.key}`]
  && rows.value.every(row => (valueOf(column, row) ?? '') === '')
const fittingKeys = computed(() => fittingColumns(allColumns.value.filter((column, at) => at === 0 || !isBlank(column)), freeWidth.value))
const shownKeys = computed({ get: () => chosenKeys.value ?? fittingKeys.value, set: (keys: string[] | null) => { chosenKeys.value = keys } })
const narrow = computed(() => width.value > 0 && width.value < 560)
const density = useRemembered<'default' | 'small'>(`density.${props.name}`, props.dense ? 'small' : 'default')
const openedRow = shallowRef<Row>()
const drawer = ref(false)

const first = computed(() => allColumns.value[0]!)
const shownColumns = computed(() => allColumns.value.filter(column => column === first.value || shownKeys.value.includes(column.key)))
const cellWidths = useCellWidths(table)
const widths = computed(() => sharedWidths(shownColumns.value, freeWidth.value, cellWidths))
const rows = computed(() => load.data.value?.items ?? [])
const total = computed(() => load.data.value?.total ?? 0)
if (tellTotal) watch(load.data, now => now && tellTotal(now.total))
const counts = computed(() => load.data.value?.counts)
const dueOf = (row: Row) => toMillis(stepOf(row)?.dueAt ?? Number.MAX_SAFE_INTEGER)
const urgentStep = computed(() => stepOf(rows.value.filter(row => stepOf(row)?.mine && !stepOf(row)?.optional).sort((a, b) => dueOf(a) - dueOf(b))[0] ?? {}))

// Tabs and filters stay once they were used, and where the list opens on only a part of its rows.
const PAGE_SIZES = [20, 50, 100]
const wantsFilters = ref(Object.values({ ...props.initial, ...props.opensOn }).some(Boolean))
watch(filtered, is => { wantsFilters.value ||= is }, { immediate: true })
const hasFew = computed(() => !wantsFilters.value && !state.value && load.data.value !== undefined && total.value <= FEW_ROWS
  && Object.values(counts.value ?? {}).every(count => count <= total.value))
const pagerLayout = computed(() => (total.value <= PAGE_SIZES[0]! ? 'total' : narrow.value ? 'total, prev, pager, next' : 'total, slot, prev, pager, next'))
const toneOf = (key: string) => allColumns.value.find(column => column.kind === 'state' && column.words?.[key])?.words?.[key]?.tone
/** The counts of the states that call for attention. */
const pressingCounts = computed(() => tabs.value.filter(one => !props.lead && counts.value?.[one.key]
  && ['bad', 'orange', 'near'].includes(toneOf(one.key) ?? '')).map(one => `${one.word} ${counts.value![one.key]} 项`))
const leadText = computed(() => total.value > 0 && !filtered.value && props.lead?.({
  counts: counts.value ?? {}, total: state.value ? countAll(tabs.value, counts.value) : total.value,
  rows: !state.value && rows.value.length === total.value ? rows.value : undefined, say: sayCounts,
}))
/** Whether the list has no rows although no filter is set. */
const isEmpty = computed(() => load.data.value?.total === 0 && !filtered.value)
const setFilter = (key: string, value: string) => { filter[key] = value }
const openable = computed(() => slots.drawer !== undefined || props.rowPath !== undefined)
const problem = computed(() => load.problem.value)

const currentView = (): ListView => ({ filter: { ...filter }, state: state.value, sort: sorted.value, columns: [...shownKeys.value], density: density.value })

function applyView(view: ListView) {
  list.arrange(view)
  shownKeys.value = view.columns.filter(key => allColumns.value.some(column => column.key === key))
  density.value = view.density
}

function nameOf(row: Row): string {
  const value = valueOf(first.value, row)
  return typeof value === 'string' ? first.value.words?.[value]?.word ?? value : props.rowTitle?.(row) ?? heading.value
}
const classOf = (row: Row) => `${props.rowClass?.(row) ?? ''}${many.verdict(idOf(row)) ? ' cannot' : ''}${openable.value ? ' openable' : ''}`
const cellOf = (column: Column<Row>, row: Row) =>
  ({ column, row, ...column === first.value && (slots.drawer ? { opens: () => open(row) } : { to: props.rowPath?.(row) }) })
const rowProps = computed(() => ({ rows: rows.value, columns: shownColumns.value, showsSteps: showsSteps.value, urgentPath: urgentStep.value?.path, classOf }))

const filterBar = ref<{ describe: () => string[] }>()
const { sheet, print, save, saveTicked } = useOutput<Row>(list, {
  heading, tabs, allColumns, shownColumns, chosenKeys, pageOnly: () => props.adds?.column, filterWords: () => filterBar.value!.describe(),
  opensOn: props.opensOn as Filter | undefined, byDivision: props.byDivision,
})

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
    <slot :name="`cell-${column.key}`" :row="row"><LinkedCell :column="column" :row="row" :to="column === first ? rowPath?.(row) : undefined" /></slot>
  </ListSummary>
  <div v-else class="list-page print-whole" :class="{ few: hasFew }">
    <header class="head">
      <ListHeading :title="heading" :has-steps="hasSteps" :filtered="filtered" :pressing="pressingCounts"
        :counts="opening === UNFINISHED && !filtered && total ? counts : undefined" />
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
      <StateTabs v-if="tabs.length && !$slots.states && !hasFew" v-model="state" :tabs="tabs" :counts="counts" :tone-of="toneOf" :opening="opening" />
      <ListFilters ref="filterBar" :filter="filter" :offered="offeredFilters" :behind="behind" :search-for="searchFor" :has-steps="offersMine" :has-few="hasFew"
        :can-reset="filtered" @set="setFilter" @submit="load.reload()" @reset="list.reset()">
        <slot name="filters" :filter="filter as Conditions" :state="state" />
        <template v-if="$slots.more" #more><slot name="more" :filter="filter as Conditions" :state="state" /></template>
      </ListFilters>
    </div>
    <p v-if="rows.length < total" class="only-printed">此处仅为 {{ total }} 条中的 {{ rows.length }} 条。如需打印全部，请点击列表右上角的“打印”。</p>
    <slot name="states" :state="state" :filter="filter as Conditions" :asked="list.narrowed.value" :show="key => { state = key }" />
    <ListLead v-if="leadText" :says="leadText" class="no-print" />
    <slot name="above" :filter="filter as Conditions" :counts="counts ?? undefined" />
    <EmptyState v-if="problem && !load.data.value" class="box" :kind="problem.status === 403 ? 'no-right' : 'error'" :title="problem.title"
      :detail="problem.detail" :code="problem.code">
      <el-button @click="load.reload()">重试</el-button>
    </EmptyState>
    <div v-else ref="table" class="table print-whole" :class="{ ticked: many.things.length }">
      <div class="fill print-whole">
        <p v-if="problem" class="stale" role="status">未能更新：{{ problem.title.replace(/。$/, '') }}（<CodeLink :code="problem.code" />），以下为更新前的数据。</p>
        <ListCards v-if="narrow && rows.length" v-bind="rowProps" @open="open">
          <template #default="{ column, row }"><slot :name="`cell-${column.key}`" :row="row"><LinkedCell v-bind="cellOf(column, row)" /></slot></template>
          <template v-if="$slots['row-actions']" #actions="{ row }">
            <div class="row-actions" @click.stop><slot name="row-actions" :row="row" :reload="load.reload" /></div>
          </template>
        </ListCards>
        <ListTable v-else v-model:sort="sorted" v-loading="load.loading.value && !load.data.value" v-bind="rowProps" :row-key="rowKey" :widths="widths"
          :first-sort="firstSort" :ticks="hasTicks ? ticks : undefined" :has-few="hasFew" :size="density" :show-header="!isEmpty" @open="open">
          <template #default="{ column, row }"><slot :name="`cell-${column.key}`" :row="row"><LinkedCell v-bind="cellOf(column, row)" /></slot></template>
          <template v-if="$slots['row-actions']" #actions="{ row }">
            <div class="row-actions" @click.stop><slot name="row-actions" :row="row" :reload="load.reload" /></div>
          </template>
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
        </ListTable>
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
      <el-button v-if="ticking.acts && many.things.length <= MOST_EXPORTED" @click="saveTicked(many.things.map(thing => thing.id))">导出所选</el-button>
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
.purpose { flex: 1 1 200px; }
.actions { display: flex; flex-wrap: wrap; gap: var(--gap-2); align-items: center; }
.tools { display: flex; }
.tools :deep(.el-button) { padding: 8px; border-color: transparent; }
.head :deep(.el-button + .el-button) { margin-left: 0; }
.table { position: relative; flex: 1; min-height: 340px; }
.table.ticked { min-height: 150px; }
.fill { position: absolute; top: 0; right: 0; bottom: 0; left: 0; display: flex; flex-direction: column; }
.few { flex: none; }
.few .table { min-height: 0; }
.few .fill { position: static; }
.measuring :deep(.cell) { width: max-content !important; }
.table :deep(.openable) { cursor: pointer; }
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
.full { margin-bottom: var(--gap-3); text-align: right; }
</style>
