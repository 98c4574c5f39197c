<script setup lang="ts">
import { computed, watch } from 'vue'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import SparkLine from '@/ui/chart/SparkLine.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { isoText, minuteText, numberText, plainText, shortText, toMillis, unitText } from '@/ui/format'
import type { LatestRow } from './latest'

/** Details of one value: its curve, since when it has exceeded the limit, which limit applies, and links to related pages. */
const props = defineProps<{ row: LatestRow, code: string, name: string, at: HTMLElement }>()
const emit = defineEmits<{ close: [], hold: [] }>()
const session = useSession()

const value = computed(() => props.row.values.find(one => one.code === props.code))
const curveEnd = computed(() => toMillis(props.row.at ?? isoText()) + 3_600_000)
const load = useLoad(() => get('/api/readings/series', {
  outlet: props.row.id, kind: 'hour', codes: props.code, from: isoText(curveEnd.value - 24 * 3_600_000), to: isoText(curveEnd.value),
}))
watch(() => [props.row.id, props.code], () => load.reload())
const factor = computed(() => load.data.value?.factors[0])
const points = computed(() => factor.value?.points ?? [])
const limit = computed(() => factor.value?.limits.find(one => one.binding && Number(one.upper) === value.value?.limit))
const isOver = (number: number | null) =>
  number !== null && value.value?.limit !== null && value.value !== undefined && (number > value.value.limit! || number < (value.value.lower ?? -Infinity))
const exceedanceRun = computed(() => {
  let hours = 0
  for (let at = points.value.length - 1; at >= 0 && points.value[at]!.valid && isOver(points.value[at]!.value); at--) hours++
  return hours ? { hours, from: minuteText(points.value[points.value.length - hours]!.at).slice(11) } : undefined
})
const excessText = computed(() => {
  const share = value.value?.lower === null ? value.value.share ?? 0 : 0
  return share > 1 ? `高于限值 ${numberText(share - 1, 2)} 倍` : undefined
})

const cardPosition = computed(() => {
  const cell = props.at.getBoundingClientRect()
  const [width, height] = [340, 270]
  const left = cell.right + 8 + width < window.innerWidth ? cell.right + 8 : cell.left - width - 8
  return { left: `${Math.max(8, left)}px`, top: `${Math.max(8, Math.min(cell.top - 8, window.innerHeight - height - 8))}px` }
})
</script>

<template>
  <Teleport to="body">
    <aside class="card value-card" :style="cardPosition" role="dialog" :aria-label="`${name}的依据`" @mouseenter="emit('hold')" @mouseleave="emit('close')"
      @keydown.esc="emit('close')">
      <p class="hint">{{ plainText(row.enterpriseName) }} · {{ plainText(row.name) }}</p>
      <p class="value">
        {{ name }} <b>{{ value?.value === null || value === undefined ? '缺数' : numberText(value.value, 3) }}</b> <small>{{ unitText(factor?.unit) }}</small>
        <StateTag v-if="excessText" :word="excessText" tone="bad" />
      </p>
      <SparkLine v-if="points.length" :values="points.map(point => (point.valid ? point.value : null))" :limit="value?.limit" :lower="value?.lower" :width="306"
        :height="86" />
      <p v-else class="quiet">{{ load.loading.value ? '正在读取曲线' : '该时段无小时值' }}</p>
      <p v-if="points.length" class="ends">
        <span>{{ shortText(points[0]!.at) }}</span><span>{{ minuteText(points[points.length - 1]!.at).slice(11) }}</span>
      </p>
      <p>
        <template v-if="exceedanceRun">{{ exceedanceRun.from }} 起连续超过限值 {{ exceedanceRun.hours }} 小时<br></template>
        <template v-if="limit">{{ limit.period }} {{ limit.text }} {{ unitText(limit.unit) }}，{{ limit.source }}</template>
      </p>
      <nav>
        <RouterLink :to="`/readings?outlets=${row.id}&factors=${code}`" @click="emit('close')">图表</RouterLink>
        <RouterLink v-if="session.may('readVerdicts')" :to="`/outlets/${row.id}/verdicts`" @click="emit('close')">判定依据</RouterLink>
        <RouterLink v-if="row.orderId && session.may('readOrders')" :to="`/orders/${row.orderId}`" @click="emit('close')">督办单</RouterLink>
        <RouterLink :to="`/sources/${row.enterpriseId}`" @click="emit('close')">企业档案</RouterLink>
      </nav>
    </aside>
  </Teleport>
</template>

<style scoped>
.value-card { position: fixed; z-index: 1800; width: 340px; box-shadow: var(--float); font-size: 13px; }
.value { display: flex; align-items: baseline; gap: 6px; margin: 2px 0 6px; }
.value b { font-size: 22px; line-height: 1.3; }
.value .state-tag { margin-left: auto; }
.ends { display: flex; justify-content: space-between; color: var(--ink-3); font-size: 12px; margin-bottom: 6px; }
.quiet { min-height: 100px; color: var(--ink-3); }
nav { display: flex; gap: var(--gap-4); margin-top: var(--gap-2); padding-top: var(--gap-2); border-top: 1px solid var(--line); }
</style>
