<script setup lang="ts">
import { useRoute } from 'vue-router'
import { download, get } from '@/api/client'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import LoadState from '@/ui/LoadState.vue'
import { perform } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText, shortText } from '@/ui/format'
import ChanceBand from './ChanceBand.vue'
import ReasonList from './ReasonList.vue'

const id = String(useRoute().params.id)
const picksLoad = useLoad(() => get(`/api/target-lists/${id}/picks`))
useLive(['target-lists', 'tasks'], () => void picksLoad.reload())
</script>

<template>
  <WorkflowPage :path="`/api/target-lists/${id}`" topic="target-lists" :title="list => list.number" :state="list => words.TargetListState[list.state]"
    :looks="{ start: { confirm: '为名单上的每家企业发起一项检查任务，之后在任务中派发人员。' } }"
    :facts="list => [['企业', `${list.size} 家：按排序 ${list.size - list.byLot} 家，随机 ${list.byLot} 家`], ['生成', `${list.madeByName} ${shortText(list.madeAt)}`]]">
    <template #default="{ thing }">
      <LoadState :load="picksLoad">
        <template #default="{ data }">
          <p v-if="data.withheld" class="hint">有 {{ data.withheld }} 家尚未检查，到达现场前仅对承办人和负责人显示。</p>
          <el-table v-if="data.picks.length" :data="data.picks" size="small" class="picks">
            <TableColumn v-slot="{ row }" :of="data.picks" label="企业及入选理由" min-width="330">
              <RouterLink :to="`/sources/${row.enterpriseId}`" class="firm">{{ plainText(row.name) }}</RouterLink>
              <ReasonList :reasons="row.reasons" />
            </TableColumn>
            <TableColumn v-slot="{ row }" :of="data.picks" label="预计发现问题的概率" width="240">
              <StateTag v-bind="words.PickWay[row.way]" /> <span class="hint">第 {{ row.place }} 名</span>
              <ChanceBand :chance="row.chance" :tone="words.PickWay[row.way].tone" />
            </TableColumn>
            <TableColumn v-slot="{ row }" :of="data.picks" label="任务和结果" width="130">
              <RouterLink v-if="row.task" :to="`/tasks/${row.task.id}`" :title="row.task.number">
                {{ row.task.found === null ? words.TaskState[row.task.state].word : row.task.found ? '发现问题' : '未发现问题' }}
              </RouterLink>
              <span v-else class="hint">{{ row.leftFor ? `未发起：${row.leftFor}` : thing.state === 'started' ? '无权查看' : '未下达' }}</span>
            </TableColumn>
          </el-table>
          <p class="hint">
            随机部分从当时可检查的 {{ data.pool }} 家中抽取，种子 <code>{{ thing.seed }}</code>。
            <b>{{ data.drawnAlike ? '已按种子重新抽取，结果一致。' : '已按种子重新抽取，结果不一致，请报告审计管理员。' }}</b>
            <button type="button" class="as-link" @click="perform(() => download(`/api/target-lists/${id}/pool`))">下载抽取范围</button>：SHA-256 最小的几行即为抽中的企业。
          </p>
        </template>
      </LoadState>
    </template>
  </WorkflowPage>
</template>

<style scoped>
.picks { margin: var(--gap-3) 0; }
.firm { font-size: 13px; font-weight: 600; }
</style>
