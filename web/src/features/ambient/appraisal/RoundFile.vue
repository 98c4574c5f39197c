<script setup lang="ts">
import { useRoute } from 'vue-router'
import { file, get } from '@/api/client'
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useLoad } from '@/ui/useLoad'
import { dateText, plainText, shortText } from '@/ui/format'
import { byName } from '../laboratories/choices'

type Round = RowOf<'/api/blind-rounds'>

const id = String(useRoute().params.id)
const { data: ownStations } = useLoad(async () => {
  const [{ thing }, stations] = await Promise.all([file<Round>(`/api/blind-rounds/${id}`), get('/api/laboratories')])
  return stations.filter(station => thing.answers.some(one => one.laboratoryId === station.id))
})
const describeRule = (round: Round) =>
  (round.tolerance === null ? `按z比分数${round.spread === null ? '' : `，标准差 ${round.spread}`}` : `相对误差不超过 ±${round.tolerance}%`)
function barStyle(round: Round, score: number) {
  const share = 50 * Math.abs(score) / Math.max(round.tolerance ?? 1, ...round.answers.map(one => Math.abs(one.score ?? 0)))
  return { left: `${score < 0 ? 50 - share : 50}%`, width: `${share}%` }
}
</script>

<template>
  <WorkflowPage v-slot="{ thing }" :path="`/api/blind-rounds/${id}`" topic="blind-rounds" :title="it => it.title" :state="it => words.BlindRoundState[it.state]"
    :due="it => it.dueAt" :overrides="() => ({ laboratoryId: byName(ownStations) })"
    :initial="() => ({ laboratoryId: ownStations?.length === 1 ? ownStations[0]?.id : null })"
    :looks="{ close: { confirm: '揭晓后无法再报送，各站均可查看标准值和结果。' }, void: { danger: true } }"
    :facts="it => [
      ['项目', `${it.item}（${it.unit}）`], ['标准值', it.revealed ?? '揭晓前不显示'], ['评定', describeRule(it)], ['发放', `${it.organiser} ${dateText(it.sentAt)}`],
    ]">
    <h3 class="subheading">各站的结果</h3>
    <el-table :data="thing.answers" size="small">
      <TableColumn v-slot="{ row }" :of="thing.answers" label="监测站" min-width="150">{{ plainText(row.laboratory) }}</TableColumn>
      <TableColumn v-slot="{ row }" :of="thing.answers" label="报送" min-width="180">{{ row.at ? `${row.by} ${shortText(row.at)}` : '未报送' }}</TableColumn>
      <template v-if="thing.revealed !== null">
        <TableColumn v-slot="{ row }" :of="thing.answers" label="测定值" align="right">{{ row.value ?? '无' }}</TableColumn>
        <TableColumn v-slot="{ row }" :of="thing.answers" :label="thing.tolerance === null ? 'z比分数' : '相对误差（%）'" min-width="220">
          <span class="score">
            <span class="number">{{ row.score ?? '无' }}</span>
            <span class="track" aria-hidden="true"><i v-if="typeof row.score === 'number'" :class="row.verdict" :style="barStyle(thing, row.score)" /></span>
          </span>
        </TableColumn>
        <TableColumn v-slot="{ row }" :of="thing.answers" label="结论"><StateTag v-if="row.verdict" v-bind="words.BlindVerdict[row.verdict]" /></TableColumn>
      </template>
    </el-table>
  </WorkflowPage>
</template>

<style scoped>
.score { display: grid; grid-template-columns: 3.5em 1fr; align-items: center; gap: var(--gap-2); }
.track { position: relative; height: 18px; background: linear-gradient(var(--ink-3), var(--ink-3)) center / 1px 100% no-repeat; }
i { position: absolute; top: 3px; bottom: 3px; background: var(--overdue); }
i.satisfactory { background: var(--in-time); } i.questionable { background: var(--near); }
</style>
