<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { results } from '@/features/monitoring/meters/meter'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import type { StateWord } from '@/ui/tone'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText, shortText } from '@/ui/format'
import SavedMasses from './SavedMasses.vue'

/** The levels of an episode, which enterprises complied with their orders, and the estimated emission reduction. */
const props = defineProps<{ id: string }>()
const load = useLoad(() => get(`/api/episodes/${props.id}/effect`))
useLive('controls', () => void load.reload())

const resultOf = (order: Schemas['ControlCompliance']): StateWord =>
  (order.result ? results[order.result] : order.metered ? { word: '尚无结论' } : { word: '无用电监控，需现场检查', tone: 'blue' })
const allOrders = computed(() => load.data.value?.orders ?? [])
const resultWords = computed(() => [...new Set(allOrders.value.map(order => resultOf(order).word))])
const filterOrders = (word: string) => allOrders.value.filter(order => !word || resultOf(order).word === word)
const resultFilter = ref('')
const orders = computed(() => filterOrders(resultFilter.value))
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <template v-if="data.stages.length > 0">
        <h2 class="subheading">停限产执行情况</h2>
        <p v-for="stage in data.stages" :key="stage.from" class="stage">
          <StateTag v-bind="words.ControlLevel[stage.level]" /> {{ shortText(stage.from) }} 至 {{ shortText(stage.to) }}，停产{{ stage.stopped }}家，限产{{
            stage.limited }}家
        </p>
        <template v-if="allOrders.length > 0">
          <el-radio-group v-model="resultFilter" size="small" aria-label="核查结果">
            <el-radio-button v-for="word in ['', ...resultWords]" :key="word" :value="word">{{ word || '全部' }} {{ filterOrders(word).length }}</el-radio-button>
          </el-radio-group>
          <el-table :data="orders" max-height="480">
            <TableColumn v-slot="{ row }" :of="orders" label="企业" min-width="190">
              <RouterLink :to="`/sources/${row.enterpriseId}`">{{ plainText(row.enterpriseName) }}</RouterLink>
            </TableColumn>
            <TableColumn v-slot="{ row }" :of="orders" label="措施" width="150">
              <StateTag v-if="row.level" v-bind="words.ControlLevel[row.level]" /> {{ row.measure }}
            </TableColumn>
            <TableColumn v-slot="{ row }" :of="orders" label="指令" width="170">
              <RouterLink :to="`/control-orders/${row.orderId}`">{{ row.orderNumber }}</RouterLink>
            </TableColumn>
            <TableColumn v-slot="{ row }" :of="orders" label="签收" width="76">{{ row.received ? '已签收' : '未签收' }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="orders" label="用电核查" width="180"><StateTag v-bind="resultOf(row)" /></TableColumn>
          </el-table>
          <h2 class="subheading">减排量估算</h2>
          <SavedMasses :pollutants="data.pollutants" />
          <p class="hint gap-above">
            清单数为假定各企业均执行时截至目前的应减排量。实测仅含有在线监测的企业和有数据的小时，与其启动前{{ data.baselineDays }}天的平均相比；检修和订单变化的影响也包含在内。
          </p>
        </template>
      </template>
      <p v-if="data.forecastId" class="hint gap-above"><RouterLink :to="`/forecasts/${data.forecastId}`">查看提请时的模型预报</RouterLink></p>
    </template>
  </LoadState>
</template>

<style scoped>
.stage, .el-radio-group { margin-bottom: var(--gap-2); }
</style>
