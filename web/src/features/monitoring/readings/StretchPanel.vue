<script setup lang="ts">
import { computed, watch } from 'vue'
import { useRouter } from 'vue-router'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import type { Plot } from '@/ui/chart/plots'
import { useLoad } from '@/ui/useLoad'
import { dateText, DAY, dayText, numberText, shortText, spanText, stretchText, toMillis } from '@/ui/format'
import { sumOf } from './draw'
import { kinds, type Kind, type OutletSeries } from './series'

/** Summary of a time range: each outlet's statistics, the orders and replies of that time, and buttons for further actions. */
const props = defineProps<{
  series: readonly OutletSeries[]
  plot?: Plot
  names: readonly string[]
  kind: Kind
  from: number
  until: number
  /** True if the user selected the range by dragging; otherwise the range is the whole period shown. */
  chosen: boolean
}>()
const emit = defineEmits<{ zoom: [from: number, until: number], clear: [] }>()
const session = useSession()
const router = useRouter()

const countUnit = computed(() => ({ hour: '小时', day: '天', minute: '次', realtime: '次' } as Record<string, string>)[props.kind] ?? '次')
const lines = computed(() => (props.plot?.lines ?? []).filter(line => !line.made).map(line => ({ line, sum: sumOf(line, props.from, props.until) })))
const outlets = computed(() => props.series.filter(one => one.outletId).slice(0, 6))
const load = useLoad(async () => {
  if (!session.may('readOrders')) return []
  const days = { from: dateText(props.from - 7 * DAY), to: dateText(props.until) }
  const orderLists = await Promise.all(outlets.value.map(one => get('/api/orders', { outletId: one.outletId, ...days, size: 20 })))
  return orderLists.flatMap((answer, at) => answer.items.flatMap(order => [
    { at: order.issuedAt, word: `${dayText(order.day)}${order.title}`, order, outlet: outlets.value[at]! },
    ...order.answeredAt ? [{ at: order.answeredAt, word: `企业反馈：${order.title}`, order, outlet: outlets.value[at]! }] : [],
  ])).sort((a, b) => toMillis(b.at) - toMillis(a.at))
}, false)
watch(() => [outlets.value.map(one => one.outletId).join(), dateText(props.from), dateText(props.until)], () => void load.reload(), { immediate: true })
const orderEvents = computed(() => (load.data.value ?? []).filter(one => toMillis(one.at) >= props.from && toMillis(one.at) < props.until + DAY).slice(0, 6))
const nameOf = (id: string) => props.names[props.series.findIndex(one => one.outletId === id)] ?? ''
const roundedRange = computed(() => {
  const step = props.kind === 'day' ? 86_400_000 : props.kind === 'hour' ? 3_600_000 : 60_000
  return [Math.floor(props.from / step) * step, Math.ceil(props.until / step) * step] as const
})
const openMarkDesk = () => router.push(`/marks/desk?outlet=${outlets.value[0]!.outletId}&day=${dateText(props.from)}`)
</script>

<template>
  <aside class="card side" aria-label="选中的时段">
    <header><h2>{{ chosen ? '选中的时段' : '整段时间' }}</h2><button v-if="chosen" type="button" class="as-link" @click="emit('clear')">取消</button></header>
    <p><b>{{ stretchText(from, until) }}</b><span class="hint">{{ spanText(until - from) }}，{{ chosen ? '在图上拖动可调整' : '在图上拖动可选择时段' }}</span></p>
    <div class="sums">
      <section v-for="{ line, sum } in lines" :key="line.key">
        <h3><i :style="{ background: line.colour }" />{{ line.name }} <small>{{ plot?.title }}</small></h3>
        <dl v-if="sum">
          <div class="grow"><dt>平均</dt><dd>{{ numberText(sum.mean, sum.mean < 10 ? 2 : 1) }}</dd></div>
          <div class="grow"><dt>最高</dt><dd :class="{ bad: sum.over }">{{ numberText(sum.most, sum.most < 10 ? 2 : 1) }}</dd></div>
          <div v-if="sum.over !== undefined" class="grow"><dt>高于限值</dt><dd :class="{ bad: sum.over }">{{ sum.over }} <small>{{ countUnit }}</small></dd></div>
        </dl>
        <p v-else class="hint">未参与统计的{{ kinds.find(one => one.key === kind)?.word }}值</p>
      </section>
      <section v-if="session.may('readOrders')">
        <h3>相关督办</h3>
        <p v-if="orderEvents.length === 0" class="hint">该时段无督办单</p>
        <ol>
          <li v-for="one in orderEvents" :key="one.word + one.order.id">
            {{ shortText(one.at) }} <span v-if="names.length > 1" class="muted">{{ nameOf(one.outlet.outletId) }}</span>
            <RouterLink :to="`/orders/${one.order.id}`">{{ one.word }}</RouterLink>
          </li>
        </ol>
      </section>
    </div>
    <footer>
      <el-button v-if="chosen" type="primary" @click="emit('zoom', roundedRange[0], roundedRange[1])">放大到该时段</el-button>
      <el-button v-if="chosen && session.may('markData') && outlets[0]" @click="openMarkDesk">标记该时段</el-button>
      <el-button v-if="outlets[0] && session.may('readVerdicts')"
        @click="router.push(`/verdicts?outletId=${outlets[0]!.outletId}&from=${dateText(from)}&to=${dateText(until - 1)}`)">
        查看判定
      </el-button>
    </footer>
  </aside>
</template>

<style scoped>
.side { display: flex; flex: none; flex-direction: column; width: 232px; padding: 12px 14px; font-size: 13px; }
header { display: flex; justify-content: space-between; }
p b, p span { display: block; }
.sums { flex: 1; min-height: 0; margin: 0 -14px; overflow: auto; }
section { padding: 10px 14px; border-top: 1px solid var(--line); }
header + p { margin-bottom: 10px; }
h3 { font-weight: 400; font-size: 13px; } h3 small { color: var(--ink-3); font-size: 12px; }
h3 i { display: inline-block; width: 13px; height: 3px; margin-right: 6px; vertical-align: middle; }
dl { display: flex; margin: 2px 0 0; }
dt { font-size: 12px; } dd { font-size: 18px; font-weight: 600; font-variant-numeric: tabular-nums; white-space: nowrap; }
dd small { font-size: 12px; font-weight: 400; } .bad { color: var(--overdue-text); }
ol { margin: 2px 0 0; padding: 0; list-style: none; } li + li { margin-top: 5px; } li a { display: block; }
footer { display: flex; flex-direction: column; gap: var(--gap-2); padding-top: var(--gap-3); }
footer .el-button { margin: 0; }
@media (max-width: 1100px) { .side { width: auto; } }
</style>
