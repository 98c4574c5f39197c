<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { unitText } from '@/ui/format'
import OrderMatters from './OrderMatters.vue'

const id = String(useRoute().params.id)
</script>

<template>
  <WorkflowPage v-slot="{ thing }" :path="`/api/verdict-changes/${id}`" topic="verdict-changes" :title="change => `${change.enterpriseName} 判定变更`"
    :state="change => words.VerdictChangeState[change.state]"
    :facts="change => [['排放口', change.outletName], ['数据日期', change.day], ['起因', change.cause], ['变化', change.summary]]">
    <p v-if="thing.lost" class="hint gap-around">无法读取原始报文的值仅存有标记的首字母，按存疑处理。请向企业调取数采仪的记录，再作人工审核。</p>
    <template v-if="thing.orders.length">
      <h3>依据原判定的督办单、线索和案件</h3>
      <p class="hint gap-around">系统不会自行撤销。请逐件核对证据是否仍然成立，已立案的请告知承办人和法制审核人员，再点击“复核”填写处理结果。</p>
      <OrderMatters v-for="order in thing.orders" :id="order.id" :key="order.id" :number="order.number" />
    </template>
    <h3>变化的判定</h3>
    <el-table :data="thing.lines" size="small" empty-text="判定无变化">
      <TableColumn v-slot="{ row }" :of="thing.lines" label="时段" width="80">{{ row.period }}</TableColumn>
      <TableColumn v-slot="{ row }" :of="thing.lines" label="因子">{{ row.factor }}</TableColumn>
      <TableColumn v-slot="{ row }" :of="thing.lines" label="原判定">{{ unitText(row.before) }}</TableColumn>
      <TableColumn v-slot="{ row }" :of="thing.lines" label="新判定">{{ unitText(row.after) }}</TableColumn>
    </el-table>
    <p class="hint gap-around">
      改判超标但已过督办时效时，不再下发督办单；如需查处，请登记线索。
      <RouterLink :to="`/outlets/${thing.outletId}/verdicts?day=${thing.day}`">查看当天的逐时判定</RouterLink>
    </p>
  </WorkflowPage>
</template>

<style scoped>
h3 { margin: var(--gap-4) 0 var(--gap-2); font-size: inherit; }
</style>
