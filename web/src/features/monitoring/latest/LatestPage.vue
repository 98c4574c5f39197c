<script setup lang="ts">
import { Search } from '@element-plus/icons-vue'
import { computed, nextTick, ref, shallowRef, watch } from 'vue'
import { useRouter } from 'vue-router'
import { download, get } from '@/api/client'
import { words } from '@/api/words'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import { usePage } from '@/frame/usePage'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { useNow } from '@/ui/useNow'
import { minuteText, spanText } from '@/ui/format'
import CitySquares from './CitySquares.vue'
import LatestTable from './LatestTable.vue'
import StateSquare from './StateSquare.vue'
import ValueCard from './ValueCard.vue'
import { kindWords, mediumWords, type LatestKind, type LatestRow, type LatestState, type Medium } from './latest'

/** The latest values of all outlets, showing which need attention. All view settings are stored in the URL. */
const page = usePage()
const router = useRouter()
const divisions = useDivisions()
const now = useNow()
const urlQuery = computed(() => page.route.query)
const queryParam = (key: string) => (typeof urlQuery.value[key] === 'string' ? String(urlQuery.value[key]) : '')
const state = computed(() => queryParam('state') as LatestState | 'within' | '')
const kind = computed(() => (queryParam('kind') in kindWords ? queryParam('kind') as LatestKind : 'hour'))
// A link that filters by state shows all media. A user who arrives from the menu starts with waste gas, unless only waste water exceeds its limits.
const defaultMedium = ref<Medium>()
const medium = computed(() => {
  if (queryParam('medium') in mediumWords) return queryParam('medium') as Medium
  return state.value || queryParam('medium') === 'all' ? '' : defaultMedium.value ?? 'air'
})
const q = ref(queryParam('q'))

function updateQuery(change: Record<string, string>) {
  const query = { medium: medium.value || 'all', kind: kind.value, state: state.value, q: q.value, ...change }
  void router.replace({ path: page.route.path, query: Object.fromEntries(Object.entries(query).filter(([, value]) => value !== '')) })
}
watch(() => queryParam('division'), code => { if (code) divisions.choose(code) }, { immediate: true })
watch(() => queryParam('q'), now => { q.value = now })

const load = useLoad(() => get('/api/readings/latest', { kind: kind.value, ...divisions.scope }))
const loadedAt = ref(Date.now())
watch(() => [kind.value, divisions.scope], () => { order.value = []; void load.reload() })
useLive('readings', () => void load.reload(), 15_000)

// Rows never move under the pointer: their order stays fixed until the user asks to sort them again.
const order = shallowRef<string[]>([])
const changedCells = shallowRef<ReadonlySet<string>>(new Set())
const lastValues = new Map<string, number | null>()
watch(() => load.data.value, answer => {
  if (!answer) return
  loadedAt.value = Date.now()
  const hasExceedance = (key: Medium) => answer.items.some(row => row.medium === key && row.state === 'over')
  defaultMedium.value ??= hasExceedance('water') && !hasExceedance('air') ? 'water' : 'air'
  const changed = new Set<string>()
  for (const row of answer.items) for (const value of row.values) {
    const key = `${row.id}.${value.code}`
    if (lastValues.has(key) && lastValues.get(key) !== value.value) changed.add(key)
    lastValues.set(key, value.value)
  }
  changedCells.value = changed
  setTimeout(() => { if (changedCells.value === changed) changedCells.value = new Set() }, 2_000)
  const knownIds = new Set(order.value)
  order.value = [...order.value, ...answer.items.map(row => row.id).filter(id => !knownIds.has(id))]
})
const rows = computed(() => load.data.value?.items ?? [])
const orderedRows = computed(() => {
  const byId = new Map(rows.value.map(row => [row.id, row]))
  return order.value.flatMap(id => byId.get(id) ?? [])
})
const isOrderStale = computed(() => orderedRows.value.some((row, at) => rows.value[at]?.id !== row.id))
const resort = () => { order.value = rows.value.map(row => row.id) }

const matchesSearch = (row: LatestRow) => !q.value.trim()
  || [row.enterpriseName, row.name, row.code, row.industryName].some(word => word.toLowerCase().includes(q.value.trim().toLowerCase()))
const isWithin = (row: LatestRow) => row.state === 'normal' || row.state === 'near'
const matchesFilter = (row: LatestRow) => (!state.value || (state.value === 'within' ? isWithin(row) : row.state === state.value)) && matchesSearch(row)
const shownRows = computed(() => orderedRows.value.filter(row => (!medium.value || row.medium === medium.value) && matchesFilter(row)))
const countOf = (key: Medium, inState?: LatestState) => rows.value.filter(row => row.medium === key && (!inState || row.state === inState)).length
const states = Object.entries(words.LatestState) as [LatestState, { word: string }][]
const nameOf = (code: string) => load.data.value?.columns.find(column => column.code === code)?.name ?? code

const table = ref<InstanceType<typeof LatestTable>>()
async function revealRow(row: LatestRow) {
  if ((medium.value && medium.value !== row.medium) || !matchesFilter(row)) {
    q.value = ''
    updateQuery({ medium: row.medium, state: '', q: '' })
    await nextTick()
    await nextTick()
  }
  table.value?.show(row.id)
}

const hoveredCell = shallowRef<{ row: LatestRow, code: string, at: HTMLElement }>()
let timer: ReturnType<typeof setTimeout> | undefined
function showCard(row: LatestRow, code: string, at: HTMLElement) {
  clearTimeout(timer)
  timer = setTimeout(() => { hoveredCell.value = { row, code, at } }, hoveredCell.value ? 60 : 280)
}
function hideCard() {
  clearTimeout(timer)
  timer = setTimeout(() => { hoveredCell.value = undefined }, 220)
}
const exportRows = () => perform(() => download('/api/readings/latest/export', {
  kind: kind.value, medium: medium.value || undefined, state: state.value || undefined, q: q.value || undefined, ...divisions.scope,
}))
</script>

<template>
  <section class="latest">
    <header class="head in-row-wide">
      <PageTitle />
      <div class="switch" role="group" aria-label="介质">
        <button type="button" :aria-pressed="medium === ''" @click="updateQuery({ medium: 'all' })">全部</button>
        <button v-for="(word, key) in mediumWords" :key="key" type="button" :aria-pressed="medium === key" @click="updateQuery({ medium: key })">
          {{ word }} {{ countOf(key) }} <span v-if="countOf(key, 'over')" class="red">高于限值 {{ countOf(key, 'over') }}</span>
        </button>
      </div>
      <div class="switch" role="group" aria-label="周期">
        <button v-for="(word, key) in kindWords" :key="key" type="button" :aria-pressed="kind === key" @click="updateQuery({ kind: key })">{{ word }}</button>
      </div>
      <el-input v-model="q" clearable :prefix-icon="Search" placeholder="企业、排放口、行业" aria-label="搜索企业、排放口、行业" class="search" @change="updateQuery({})" />
      <span class="grow" />
      <span v-if="load.data.value?.until" class="stamp" role="status">
        <i /> 数据至 {{ minuteText(load.data.value.until).slice(11) }} · {{ now - loadedAt < 60_000 ? '刚刚更新' : `${spanText(now - loadedAt)}前更新` }}
      </span>
      <el-button v-if="isOrderStale" @click="resort">按最新情况排序</el-button>
      <el-button @click="exportRows">导出</el-button>
    </header>
    <LoadState :load="load" :rows="16">
      <template #default="{ data }">
        <EmptyState v-if="data.items.length === 0" class="card" kind="empty" title="暂无排放口联网" detail="在企业档案中登记排放口和数采仪，收到第一组数据后在此显示。">
          <el-button type="primary" @click="router.push('/sources')">登记企业</el-button>
        </EmptyState>
        <template v-else>
          <section class="card city">
            <div class="chips in-row gap-below" role="group" aria-label="状态">
              <button type="button" :aria-pressed="!state" @click="updateQuery({ state: '' })">全部 <b>{{ data.items.length }}</b></button>
              <button v-for="[key, { word }] in states" :key="key" type="button" :aria-pressed="state === key"
                @click="updateQuery({ state: state === key ? '' : key })">
                <StateSquare :state="key" />{{ word }} <b>{{ data.counts[key] ?? 0 }}</b>
              </button>
              <button v-if="state === 'within'" type="button" aria-pressed="true" @click="updateQuery({ state: '' })">
                未高于限值 <b>{{ data.items.filter(isWithin).length }}</b>
              </button>
              <span class="hint">每格代表一个排放口，点击可定位到对应行</span>
            </div>
            <CitySquares :rows="data.items" :shown="matchesFilter" @pick="revealRow" />
          </section>
          <section class="card rows">
            <LatestTable v-if="shownRows.length" ref="table" :rows="shownRows" :medium="medium" :curve-of="kind === 'day' ? '30 天' : '24 小时'" :name-of="nameOf"
              :fresh="changedCells"
              @look="showCard" @leave="hideCard" />
            <EmptyState v-else kind="nothing-found" title="暂无符合条件的排放口" detail="请减少条件后重试。">
              <el-button @click="q = ''; updateQuery({ state: '', q: '' })">重置条件</el-button>
            </EmptyState>
            <footer>
              <span>{{ shownRows.length }} 个{{ medium ? mediumWords[medium] : '' }}排放口，按接近限值的程度排列</span>
              <span class="legend"><i class="fine" />格内填满即达到限值 <i class="amber" />达到 80% <i class="rose" />超过限值</span>
            </footer>
          </section>
        </template>
      </template>
    </LoadState>
    <ValueCard v-if="hoveredCell" v-bind="hoveredCell" :name="nameOf(hoveredCell.code)" @hold="showCard(hoveredCell.row, hoveredCell.code, hoveredCell.at)"
      @close="hideCard" />
  </section>
</template>

<style scoped>
.latest { display: flex; flex: none; flex-direction: column; gap: var(--gap-3); min-height: 0; height: calc(100vh - 122px); min-width: 0; }
.head h1 { margin-right: 4px; }
.switch { display: flex; border: 1px solid #cfd7d3; border-radius: var(--radius); background: var(--surface); overflow: hidden; }
.switch button { padding: 0 12px; border: 0; border-left: 1px solid #cfd7d3; background: none; line-height: 28px; cursor: pointer; }
.switch button:first-child { border-left: 0; }
.switch button[aria-pressed=true] { background: var(--accent); color: #fff; font-weight: 600; }
.switch :focus-visible { outline-offset: -3px; }
.red { padding: 0 7px; border-radius: 9px; background: #fbeeec; color: var(--overdue-text); font-size: 12px; font-weight: 600; }
.search { width: 190px; }
.stamp { color: var(--ink-2); font-size: 13px; white-space: nowrap; }
.stamp i { display: inline-block; width: 8px; height: 8px; margin-right: 2px; border-radius: 50%; background: var(--in-time); }
.city { padding: 10px 14px; }
.chips button {
  display: flex; align-items: center; gap: 6px; padding: 0 11px; border: 1px solid var(--line); border-radius: 12px; background: none; line-height: 22px;
  font-size: 13px; cursor: pointer;
}
.chips button[aria-pressed=true] { border-color: var(--accent); background: var(--accent-soft); color: var(--accent); }
.chips .hint { margin-left: auto; font-size: 12px; }
.rows { display: flex; flex: 1; flex-direction: column; min-height: 260px; padding: 0; overflow: hidden; }
footer {
  display: flex; justify-content: space-between; gap: var(--gap-3); padding: 8px 14px; border-top: 1px solid var(--line); color: var(--ink-2);
  font-size: 12px;
}
.legend i { display: inline-block; width: 26px; height: 9px; margin: 0 4px 0 14px; border-radius: 2px; }
.fine { background: #dcebe6; } .amber { background: #f5d998; } .rose { background: #f3b3ab; }
@media (max-width: 1100px) { .latest { height: auto; } .rows { height: 70vh; } }
</style>
