<script setup lang="ts">
import { ArrowDown } from '@element-plus/icons-vue'
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import type { RowOf } from '@/api/served'
import { useDivisions } from '@/frame/divisions'
import { useSession } from '@/frame/session'
import { tabsOf } from '@/ui/list/columns'
import type { ColumnKey } from '@/ui/list/declared'
import ListPage from '@/ui/ListPage.vue'
import StateTag from '@/ui/StateTag.vue'
import { DAY, plainText, toMillis } from '@/ui/format'
import PlanCheck from './PlanCheck.vue'
import TaskFilters from './TaskFilters.vue'
import TaskStages from './TaskStages.vue'
import { priorities, taskStates } from './task'

type Row = RowOf<'/api/tasks'>
type Columns = ColumnKey<'/api/tasks'>[]

const [session, router, divisions] = [useSession(), useRouter(), useDivisions()]
const counties = computed(() => (divisions.tree.length === 1 ? divisions.tree[0]!.children ?? [] : []).filter(one => one.code.length === 6))
const list = ref<{ state: string }>()
const isPlanOpen = ref(false)
const states = [...['toDispatch', 'toVisit', 'visiting', 'toReview', 'ended'].map(key => ({ key, word: '', across: true })), ...tabsOf(taskStates)]

const dispatchCols: Columns = ['target', 'title', 'state', 'stepDue', 'county', 'source', 'number']
const reviewCols: Columns = ['target', 'found', 'county', 'crew', 'visitOn', 'stepSince', 'materials', 'number']
const ended: Columns = ['target', 'found', 'county', 'crew', 'visitOn', 'state', 'source', 'number']
const columnsByState: Record<string, Columns> = {
  toDispatch: dispatchCols, initiated: dispatchCols, triaged: dispatchCols, returned: dispatchCols, toReview: reviewCols, feedback: reviewCols,
    verified: reviewCols, ended, closed: ended,
}
const shownColumns = computed<Columns>(() => columnsByState[list.value?.state ?? '']
  ?? ['target', 'title', 'state', 'stepDue', 'crew', 'visitOn', 'county', 'number'])

const resultOf = (row: Row) => (row.found !== null ? (row.found ? '发现问题' : '未发现问题')
  : row.state === 'awaitingResults' ? '待监测结果' : row.state === 'closed' ? '未记载' : '未反馈')
function describeWait(row: Row) {
  const days = Math.floor((Date.now() - toMillis(row.stepSince)) / DAY)
  return row.waitsFor === '无' ? null : days ? `${days} 天` : '不足 1 天'
}
const looks = {
  target: { minWidth: 170, text: (row: Row) => row.target.replace(/(股份)?有限(责任)?公司$/, '') },
  title: { label: '事由', minWidth: 220 },
  found: { label: '结果', minWidth: 110, text: resultOf },
  county: { minWidth: 76 },
  materials: { minWidth: 150 },
  crew: { minWidth: 124 },
  stepSince: { label: '已等', kind: 'text' as const, minWidth: 86, text: describeWait },
  number: { minWidth: 130, text: (row: Row) => row.number.replace(/^[^〔]+(?=〔)/, '') },
}
const pages = [
  { word: '排班日历', path: '/tasks/week', permission: 'readCases' }, { word: '地图', path: '/map?layers=tasks,officers', permission: 'readClues' },
  { word: '三监联动', path: '/linkage', permission: 'readClues' }, { word: '非现场检查', path: '/remote-checks', permission: 'readClues' },
  { word: '平战结合', path: '/alert-modes', permission: 'readClues' },
].filter(page => session.may(page.permission))
</script>

<template>
  <ListPage ref="list" dense name="tasks" path="/api/tasks" search-for="企业、事由、编号" :row-path="row => `/tasks/${row.id}`"
    :states="states" :shows="shownColumns" :looks="looks"
    :behind="['mine', 'late', 'out', 'notDue', 'ownLevel']"
    :empty="{ title: '暂无任务', detail: '任务来自线索、举报、双随机抽查和专项行动，或由负责派发的人员新建，交两名持证执法人员办理。' }">
    <template #filters="{ filter }"><TaskFilters :filter="filter" @set="conditions => Object.assign(filter, conditions)" /></template>
    <template #more="{ filter }">
      <el-select v-if="counties.length > 1" :model-value="counties.find(one => one.code === divisions.chosen)?.code" clearable placeholder="全部区县"
        aria-label="区县" @update:model-value="(code?: string) => divisions.choose(code ?? '')" :options="counties" :props="{ value: 'code', label: 'name' }" />
      <el-checkbox v-model="filter.mine" true-value="true" false-value="">我承办的</el-checkbox>
      <el-checkbox v-model="filter.late" true-value="true" false-value="">本环节逾期</el-checkbox>
      <el-checkbox v-model="filter.out" true-value="true" false-value="">今天在外</el-checkbox>
      <el-checkbox v-if="filter.notDue" v-model="filter.notDue" true-value="true" false-value="">尚未到期</el-checkbox>
      <el-checkbox v-model="filter.ownLevel" true-value="true" false-value="">仅本级</el-checkbox>
    </template>
    <template #actions>
      <template v-if="session.may('dispatchTasks')">
        <el-button @click="isPlanOpen = true">新建任务</el-button>
        <PlanCheck v-model:open="isPlanOpen" />
      </template>
      <el-dropdown v-if="pages.length" trigger="click" @command="(path: string) => router.push(path)">
        <el-button>更多<el-icon class="el-icon--right"><ArrowDown /></el-icon></el-button>
        <template #dropdown>
          <el-dropdown-menu>
            <el-dropdown-item v-for="page in pages" :key="page.path" :command="page.path">{{ page.word }}</el-dropdown-item>
          </el-dropdown-menu>
        </template>
      </el-dropdown>
    </template>
    <template #states="{ state, filter, asked, show }">
      <TaskStages :state="state" :result="filter.result" :asked="asked" @show="(stage, result) => { show(stage); filter.result = result }" />
    </template>
    <template #cell-title="{ row }">
      <StateTag v-if="row.priority !== 'normal'" v-bind="priorities[row.priority]" /><StateTag v-if="row.alert" word="战时" tone="bad" />
      <StateTag v-if="row.outer" :word="row.outer" tone="near" />
      <span :class="{ wrong: row.wrong }">{{ plainText(row.wrong ?? row.title.replace(row.target, '').replace(/^[：:，\s]+|[：:，\s]+$/g, '')) }}</span>
    </template>
    <template #cell-found="{ row }">
      <span :class="{ wrong: row.found }">{{ row.found && row.wrong ? plainText(row.wrong) : resultOf(row) }}</span>
    </template>
    <template #cell-priority="{ row }"><StateTag v-bind="priorities[row.priority]" /><StateTag v-if="row.alert" word="战时" tone="bad" /></template>
  </ListPage>
</template>

<style scoped>
.wrong { color: var(--overdue-text); }
</style>
