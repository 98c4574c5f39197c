<script setup lang="ts">
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import LoadState from '@/ui/LoadState.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useLoad } from '@/ui/useLoad'
import { factText, plainText } from '@/ui/format'
import { yuan } from '../ordinary/case'
import SpreadChart from './SpreadChart.vue'

/** The most similar decisions of the same cause, and how each distance was calculated. */
const props = defineProps<{ caseId: string, violation: number, own?: number | null }>()
const load = useLoad(() => get(`/api/cases/${props.caseId}/like`, { violation: props.violation }))
const fineText = (fine: number | null) => fine === null ? '未载明' : fine ? yuan(fine) : '未罚款'
const describeDistance = (like: Schemas['LikeCasesLike'], terms: readonly Schemas['DistanceTerm'][]) =>
  terms.flatMap((term, at) => typeof like.apart[at] === 'number' ? [`${term.name} ${like.apart[at].toFixed(2)}`] : []).join('，')
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="in-column-close small-text">
        <SpreadChart :found="data" :own="own" />
        <p class="hint">比较了同一案由的 {{ data.compared }} 件决定：本市最近的 500 件（含导入的历史决定，不含保密案件），另有内置的外地公开决定。仅列出您有权查看的决定。</p>
        <el-table :data="data.cases" size="small" empty-text="暂无同一案由的决定">
          <TableColumn v-slot="{ row }" :of="data.cases" label="决定" width="210">
            <a v-if="row.origin === 'published'" :href="row.path" target="_blank" rel="noopener noreferrer">{{ row.name }}</a>
            <RouterLink v-else :to="row.path">{{ plainText(row.name) }}</RouterLink>
            <br><span class="hint">{{ words.LikeOrigin[row.origin].word }} · {{ factText(row.on ?? '日期不详') }}</span>
          </TableColumn>
          <TableColumn v-slot="{ row }" :of="data.cases" label="违法事实和各项差异">
            <span class="facts" :title="row.facts">{{ plainText(row.facts) }}</span><span class="hint">{{ describeDistance(row, data.terms) }}</span>
          </TableColumn>
          <TableColumn v-slot="{ row }" :of="data.cases" label="罚款" width="110" align="right">{{ fineText(row.fine) }}</TableColumn>
          <TableColumn v-slot="{ row }" :of="data.cases" label="距离" width="64" align="right">{{ row.distance.toFixed(2) }}</TableColumn>
        </el-table>
        <h3 class="gap-above">距离计算方法</h3>
        <p>{{ data.formula }}</p>
        <ul><li v-for="term in data.terms" :key="term.name">{{ term.name }}，权重 {{ term.weight }}：{{ term.how }}</li></ul>
        <p class="hint">通常范围：最相近的 20 件本市决定中有罚款的决定（含您无权查看的决定），取上下四分位数，再向外各加四分位距的 1.5 倍（四分位距至少按中位数的五分之一计）。权重是本系统的设定，仅供参考。</p>
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
ul { margin: 0; }
.facts { display: block; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; } .hint { font-size: 12px; }
</style>
