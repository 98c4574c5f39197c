<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import { useWidth } from '@/ui/list/useWidth'
import { useFollowingLoad } from '@/ui/useLoad'
import { DAY, isoText, toMillis } from '@/ui/format'

/** Overview of the main line over the last 30 days. A draggable window marks the period that the plots above show. */
const props = defineProps<{ outlet: string, factor: string, name: string, from: number, until: number }>()
const emit = defineEmits<{ pick: [from: number, until: number] }>()

const hour = 3_600_000
const load = useFollowingLoad(async () => {
  const until = Math.ceil(Date.now() / hour) * hour
  const answer = await get('/api/readings/series', {
    outlet: props.outlet, codes: props.factor, kind: 'hour', from: isoText(until - 30 * DAY), to: isoText(until), points: 360,
  })
  return { from: until - 30 * DAY, until, points: answer.factors[0]?.points ?? [] }
})

const box = ref<HTMLElement>()
const width = useWidth(box)
const height = 30
const span = computed(() => load.data.value ?? { from: props.from, until: props.until, points: [] })
const x = (at: number) => (at - span.value.from) / (span.value.until - span.value.from) * width.value
const path = computed(() => {
  const maxValue = Math.max(1e-9, ...span.value.points.map(point => point.value ?? 0))
  let isPenDown = false
  return span.value.points.map(point => {
    if (point.value === null || !point.valid) { isPenDown = false; return '' }
    const command = isPenDown ? 'L' : 'M'
    isPenDown = true
    return `${command}${x(toMillis(point.at)).toFixed(1)} ${(height - 3 - point.value / maxValue * (height - 6)).toFixed(1)}`
  }).join('')
})

const dragStart = ref<{ px: number, from: number }>()
const dragMs = ref<number>()
const shift = computed(() => dragMs.value ?? 0)
const windowRect = computed(() => {
  const [left, right] = [Math.max(0, x(props.from + shift.value)), Math.min(width.value, x(props.until + shift.value))]
  return { left, width: Math.max(4, right - left) }
})
function startDrag(event: PointerEvent) {
  ;(event.currentTarget as Element).setPointerCapture(event.pointerId)
  dragStart.value = { px: event.clientX, from: props.from }
}
function moveDrag(event: PointerEvent) {
  if (!dragStart.value) return
  const deltaMs = (event.clientX - dragStart.value.px) / width.value * (span.value.until - span.value.from)
  dragMs.value = Math.round(Math.min(Math.max(deltaMs, span.value.from - props.from), span.value.until - props.until) / hour) * hour
}
function endDrag() {
  if (dragStart.value && dragMs.value) emit('pick', Math.round((props.from + dragMs.value) / hour) * hour,
    Math.round((props.until + dragMs.value) / hour) * hour)
  dragStart.value = undefined
  dragMs.value = undefined
}
</script>

<template>
  <div class="month">
    <p class="small-text"><b>近 30 天</b> <span class="hint">{{ name }}，拖动窗口切换时段</span></p>
    <div ref="box" class="strip">
      <svg v-if="width" :width="width" :height="height" aria-hidden="true">
        <path :d="path" />
        <rect :x="windowRect.left" :width="windowRect.width" y="0.5" :height="height - 1" @pointerdown="startDrag" @pointermove="moveDrag" @pointerup="endDrag"
          @pointercancel="endDrag" />
      </svg>
    </div>
  </div>
</template>

<style scoped>
.month { flex: none; }
.strip { margin: 2px 118px 0 84px; border-bottom: 1px solid #cfd7d3; }
svg { display: block; }
path { fill: none; stroke: #9cb8af; }
rect { fill: rgb(31 111 92 / 14%); stroke: var(--accent); cursor: grab; touch-action: none; }
@media (max-height: 800px) { .month { display: none; } }
</style>
