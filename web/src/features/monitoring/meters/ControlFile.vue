<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call, download, get } from '@/api/client'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import { usePage } from '@/frame/usePage'
import RequestButton from '@/ui/RequestButton.vue'
import DateTimeText from '@/ui/DateTimeText.vue'
import LoadState from '@/ui/LoadState.vue'
import SeriesChart from '@/ui/SeriesChart.vue'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import type { ChartBand, ChartSeries, LimitLine } from '@/ui/chart/series'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad, useFollowingLoad } from '@/ui/useLoad'
import { dayText, plainText, toMillis } from '@/ui/format'
import { measureText, phases, results } from './meter'

const session = useSession()
const page = usePage(() => load.data.value?.order.number)
const id = page.param('id')
const load = useLoad(() => get(`/api/control-orders/${id}`))
useLive('controls', () => void load.reload())

const chosenId = ref('')
watch(
  () => load.data.value,
  data => {
    if (data && !chosenId.value) chosenId.value = (data.targets.find(one => one.result === 'notExecuted') ?? data.targets[0])?.enterpriseId ?? ''
  },
  { immediate: true },
)
const curve = useFollowingLoad(async () => (chosenId.value ? await get(`/api/control-orders/${id}/curve`, { enterpriseId: chosenId.value }) : null))
const target = computed(() => load.data.value?.targets.find(one => one.enterpriseId === chosenId.value))
const line = computed<ChartSeries[]>(() => [
  { key: 'kw', name: '生产设施功率', unit: '千瓦', points: (curve.data.value?.points ?? []).map(point => [toMillis(point.at), point.kw ?? null] as const) },
])
const limits = computed<LimitLine[]>(() => [
  ...(curve.data.value?.baselineKw ? [{ value: Math.round(curve.data.value.baselineKw), label: '基准' }] : []),
  ...(curve.data.value?.allowedKw ? [{ value: Math.round(curve.data.value.allowedKw), label: '允许' }] : []),
])
const bands = computed<ChartBand[]>(() =>
  curve.data.value
    ? [
        {
          from: toMillis(curve.data.value.orderFrom), to: Math.min(toMillis(curve.data.value.orderTo), toMillis(curve.data.value.until)),
          kind: 'mark' as const, label: load.data.value?.order.measure === 'stop' ? '要求停产' : '要求限产',
        },
      ]
    : [],
)

async function confirmReceipt() {
  await call('POST', `/api/control-orders/${id}/receive`)
  await load.reload()
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="control">
        <header class="card head page-head">
          <div>
            <h1 class="in-row">{{ data.order.number }} <StateTag v-bind="phases[data.order.phase]" /></h1>
            <p>
              {{ words.ControlKind[data.order.kind].word }}{{ data.order.level ? `（${words.ControlLevel[data.order.level].word}预警）` : '' }} ·
              {{ measureText(data.order) }} ·
              <DateTimeText :value="data.order.fromAt" /> 至 <DateTimeText :value="data.order.toAt" />
            </p>
            <p class="hint">
              依据：{{ plainText(data.order.basis) }}。{{ plainText(data.order.issuedByName) }} <DateTimeText :value="data.order.issuedAt" />
              下达{{ data.liftedWhy ? `；已提前解除：${plainText(data.liftedWhy)}` : '' }}
            </p>
          </div>
          <div>
            <el-button v-if="data.order.awaitsReceipt && session.may('answerOrders')" type="primary" @click="confirmReceipt">签收</el-button>
            <RequestButton v-if="data.order.own && data.order.phase !== 'over'" :path="`/api/control-orders/${id}/lift`" word="提前解除" title="提前解除指令"
              verb="解除" permission="checkOrders" secondary next="此后不再核查，此前的核查结果保留。" :extra-body="{ version: data.order.version }"
              @done="load.reload()" />
            <el-button @click="perform(() => download(`/api/control-orders/${id}/export`))">导出逐日核查</el-button>
          </div>
        </header>
        <section class="card">
          <h2 class="gap-below">企业执行情况</h2>
          <el-table :data="data.targets" size="small" highlight-current-row empty-text="暂无企业" @row-click="row => { chosenId = row.enterpriseId }">
            <TableColumn v-slot="{ row }" :of="data.targets" label="企业" min-width="240">
              <button type="button" class="as-link" @click="chosenId = row.enterpriseId">{{ plainText(row.enterpriseName) }}</button>
            </TableColumn>
            <TableColumn v-slot="{ row }" :of="data.targets" label="总体" width="110">
              <StateTag v-bind="row.result ? results[row.result] : { word: row.metered ? '尚未核查' : '无用电监控', tone: 'plain' }" />
            </TableColumn>
            <TableColumn v-slot="{ row }" :of="data.targets" label="逐日" min-width="300">
              <span v-for="one in row.days" :key="one.day" class="day">
                <span class="hint">{{ one.day.slice(5) }}</span> <StateTag v-bind="results[one.result]" />
              </span>
              <span v-if="!row.days.length" class="hint">数据尚不满一日</span>
            </TableColumn>
            <TableColumn v-slot="{ row }" :of="data.targets" label="签收" width="150"><DateTimeText :value="row.receivedAt" none="未签收" /></TableColumn>
            <TableColumn v-slot="{ row }" :of="data.targets" label="线索" width="90">{{ row.clue ? '已转线索' : '无' }}</TableColumn>
          </el-table>
        </section>
        <section v-if="target" class="card">
          <h2 class="gap-below">{{ plainText(target.enterpriseName) }}：生产用电与指令</h2>
          <p class="hint">{{ target.baselineSay ?? '此前正常生产日不足，暂无基准' }}</p>
          <SeriesChart v-if="curve.data.value?.points.some(point => point.kw !== null && point.kw !== undefined)" :series="line" :limits="limits" :bands="bands"
            :height="300" :label="`${target.enterpriseName}生产设施功率与停限产时段`" />
          <p v-else class="hint">该时段未收到生产设施的用电读数。</p>
          <ol class="says">
            <li v-for="one in target.days" :key="one.day"><b>{{ dayText(one.day) }}</b> <StateTag v-bind="results[one.result]" /> {{ one.say }}</li>
          </ol>
        </section>
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
.control { display: flex; flex-direction: column; gap: var(--gap-4); max-width: 1180px; }
.day { display: inline-flex; align-items: center; gap: 4px; margin-right: var(--gap-3); }
.says { list-style: none; margin: var(--gap-2) 0 0; padding: 0; line-height: 2; }
</style>
