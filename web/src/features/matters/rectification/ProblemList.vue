<script setup lang="ts">
import { download, get } from '@/api/client'
import type { RowOf } from '@/api/served'
import { useSession } from '@/frame/session'
import RequestButton from '@/ui/RequestButton.vue'
import ListPage from '@/ui/ListPage.vue'
import { daysOfPeriod } from '@/ui/periods'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import { proposed } from './drafts'
import ProblemStep from './ProblemStep.vue'

/** List of all problems found, tracked until they are rectified. The status of each unit (月调度) is shown above it. */
const session = useSession()
const lastMonths = daysOfPeriod('twelveMonths')
const unitStatus = useLoad(() => get('/api/problems/standing', lastMonths), session.may('readCases'))
useLive('problems', () => { if (session.may('readCases')) void unitStatus.reload() })

/** The action that a head can take directly from the row. */
function stepOf({ state, proposal }: RowOf<'/api/problems'>) {
  if (state === 'listed') return { act: 'assign', word: '交办' }
  if (state === 'mended') return { act: 'close', word: '销号' }
  return proposal ? { act: proposed[proposal]!, word: `签发${proposal}` } : undefined
}
</script>

<template>
  <ListPage name="problems" path="/api/problems" by-division :row-path="row => `/problems/${row.id}`"
    :shows="['matter', 'target', 'state', 'mendBy', 'owner', 'county', 'source', 'foundOn']"
    :looks="{
      matter: { minWidth: 260 },
      target: { text: row => row.target + (row.importedOn ? '（历史导入）' : '') },
      mendBy: { text: row => (row.state === 'listed' || row.state === 'mended' ? null : row.mendBy) },
    }"
    :empty="{ title: '清单中暂无问题', detail: '检查查实和行动中发现的问题自动列入；其他渠道发现的问题可在此登记，或在“导入”中按表格录入。' }">
    <template #actions="{ reload }">
      <el-button v-if="session.may('readCases')" @click="perform(() => download('/api/problems/standing/export', lastMonths))">月调度表</el-button>
      <el-button v-if="session.may('checkOrders')" @click="$router.push('/problems/import')">导入</el-button>
      <RequestButton path="/api/problems" word="列入清单" next="列入后交办责任单位整改。" permission="checkOrders" @done="reload" />
    </template>
    <template v-if="session.may('triageClues')" #row-actions="{ row, reload }">
      <ProblemStep v-if="stepOf(row)" :id="row.id" :key="row.id" v-bind="stepOf(row)!" @done="reload" />
      <RouterLink v-else :to="`/problems/${row.id}`">{{ row.delayUntil ? '审批延期' : '查看' }}</RouterLink>
    </template>
    <template v-if="unitStatus.data.value?.length" #above>
      <details class="standing">
        <summary>各责任单位近一年：{{ unitStatus.data.value.length }} 个单位，逾期 {{ unitStatus.data.value.reduce((all, one) => all + one.late, 0) }} 个问题</summary>
        <table class="gap-above">
          <thead><tr><th>责任单位</th><th>交办</th><th>已销号</th><th>未销号</th><th>逾期</th><th>督办、约谈、移交</th></tr></thead>
          <tbody><tr v-for="one in unitStatus.data.value" :key="one.owner">
            <td>
              {{ plainText(one.owner) }}
              <RequestButton v-if="one.unmatched" path="/api/departments/spellings" word="对应到名录" size="small" permission="checkOrders"
                :initial="() => ({ text: one.owner })" next="调度表中合为一行。" @done="unitStatus.reload()" />
            </td>
            <td>{{ one.listed }}</td><td>{{ one.closed }}</td><td>{{ one.open }}</td>
            <td :class="{ late: one.late }">{{ one.late }}</td><td>{{ one.pressed }}</td>
          </tr></tbody>
        </table>
      </details>
    </template>
  </ListPage>
</template>

<style scoped>
.standing { padding: var(--gap-3) var(--gap-4); } summary { color: var(--ink-2); }
th { font-weight: 400; color: var(--ink-2); }
th, td { padding: 4px 16px 4px 0; text-align: right; border-bottom: 1px solid var(--line); } th:first-child, td:first-child { text-align: left; }
.late { color: var(--overdue-text); font-weight: 600; }
</style>
