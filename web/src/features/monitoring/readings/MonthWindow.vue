<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { get } from '@/api/client'
import { useWidth } from '@/ui/list/useWidth'
import { useLoad } from '@/ui/useLoad'
import { DAY, isoText, toMillis } from '@/ui/format'

/** The last 30 days of the main line; the window on them is what the plots above show, and can be dragged. */
const props = defineProps<{ outlet: string, factor: string, name: string, from: number, until: number }>()
const emit = defineEmits<{ pick: [from: number, until: number] }>()

const hour = 3_600_000
const load = useLoad(async () => {
  const until = Math.ceil(Date.now() / hour) * hour
  const answer = await get('/api/readings/series', {
    outlet: props.outlet, codes: props.factor, kind: 'hour', from: isoText(until - 30 * DAY), to: isoText(until), points: 360,
  })
  return { from: until - 30 * DAY, until, points: answer.factors[0]?.points ?? [] }
})
watch(() => [props.outlet, props.factor], () => load.reload())

const box = ref<HTMLElement>()
const width = useWidth(box)
const height = 30
const span = computed(() => load.data.value ?? { from: props.from, until: props.until, points: [] })
const x = (at: number) => (at - span.value.from) / (span.value.until - span.value.from) * width.value
const path = computed(() => {
  const most = Math.max(1e-9, ...span.value.points.map(point => point.value ?? 0))
  let open = false
  return span.value.points.map(point => {
    if (point.value === null || !point.valid) { open = false; return '' }
    const sign = open ? 'L' : 'M'
    open = true
    return `${sign}${x(toMillis(point.at)).toFixed(1)} ${(height - 3 - point.value / most * (height - 6)).toFixed(1)}`
  }).join('')
})

const held = ref<{ px: number, from: number }>()
const moved = ref<number>()
const shift = computed(() => moved.value ?? 0)
const glass = computed(() => {
  const [left, right] = [Math.max(0, x(props.from + shift.value)), Math.min(width.value, x(props.until + shift.value))]
  return { left, width: Math.max(4, right - left) }
})
function down(event: PointerEvent) {
  ;(event.currentTarget as Element).setPointerCapture(event.pointerId)
  held.value = { px: event.clientX, from: props.from }
}
function move(event: PointerEvent) {
  if (!held.value) return
  const by = (event.clientX - held.value.px) / width.value * (span.value.until - span.value.from)
  moved.value = Math.round(Math.min(Math.max(by, span.value.from - props.from), span.value.until - props.until) / hour) * hour
}
function up() {
  if (held.value && moved.value) emit('pick', Math.round((props.from + moved.value) / hour) * hour, Math.round((props.until + moved.value) / hour) * hour)
  held.value = undefined
  moved.value = undefined
}
</script>

<template>
  <div class="month">
    <p><b>近 30 天</b> <span class="hint">{{ name }}，拖动窗口换时段</span></p>
    <div ref="box" class="strip">
      <svg v-if="width" :width="width" :height="height" aria-hidden="true">
        <path :d="path" />
        <rect :x="glass.left" :width="glass.width" y="0.5" :height="height - 1" @pointerdown="down" @pointermove="move" @pointerup="up" @pointercancel="up" />
      </svg>
    </div>
  </div>
</template>

<style scoped>
.month { flex: none; }
p { font-size: 13px; }
.strip { margin: 2px 118px 0 84px; border-bottom: 1px solid #cfd7d3; }
svg { display: block; }
path { fill: none; stroke: #9cb8af; }
rect { fill: rgb(31 111 92 / 14%); stroke: var(--accent); cursor: grab; touch-action: none; }
@media (max-height: 800px) { .month { display: none; } }
</style>
