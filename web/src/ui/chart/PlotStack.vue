<script setup lang="ts">
import { computed, ref, useId } from 'vue'
import { useHeight, useWidth } from '../list/useWidth'
import { minuteText, numberText } from '../format'
import { showLonePoints, spread, ticksOf, timeTicks } from './scale'
import type { Lane, Plot, PlotLine } from './plots'

/** One plot for each factor on a shared time axis, and below them the periods that do not count and why. Dragging selects a time range; names are shown at the
 * ends of the lines. */
const props = defineProps<{
  plots: readonly Plot[]
  lanes: readonly Lane[]
  from: number
  until: number
  selection?: readonly [number, number]
}>()
const emit = defineEmits<{ select: [stretch: [number, number] | undefined] }>()

const id = useId()
const box = ref<HTMLElement>()
const [width, height] = [useWidth(box), useHeight(box)]
const sides = { left: 84, right: 118 }
const laneHeight = 21
const right = computed(() => Math.max(sides.left + 100, width.value - sides.right))
const x = (at: number) => sides.left + (at - props.from) / (props.until - props.from) * (right.value - sides.left)
const timeAt = (px: number) => props.from + Math.min(1, Math.max(0, (px - sides.left) / (right.value - sides.left))) * (props.until - props.from)

const bottom = computed(() => 30 + (props.lanes.length ? 22 + props.lanes.length * laneHeight : 0))
/** The first plot takes the height that the other plots leave. */
const frames = computed(() => {
  const room = Math.max(160, height.value - bottom.value)
  const small = Math.min(110, Math.max(74, room / (props.plots.length + 1.6)))
  let top = 0
  return props.plots.map((plot, at) => {
    const size = at === 0 ? Math.max(120, room - small * (props.plots.length - 1)) : small
    const frame = { plot, top: top + 30, size: size - 40 }
    top += size
    const values = plot.lines.flatMap(line => line.points.flatMap(([, value]) => (value === null ? [] : [value])))
    const marks = [...values, ...plot.limits.map(limit => limit.value)]
    const least = plot.fromZero ? 0 : Math.min(...marks)
    const ticks = marks.length ? ticksOf(Math.min(least, ...marks), Math.max(...marks), at === 0 ? 4 : 2) : [0, 1]
    return { ...frame, ticks, y: (value: number) => frame.top + frame.size - (value - ticks[0]!) / (ticks[ticks.length - 1]! - ticks[0]!) * frame.size }
  })
})
const plotsEnd = computed(() => { const last = frames.value[frames.value.length - 1]; return last ? last.top + last.size : 0 })
const times = computed(() => timeTicks(props.from, props.until, Math.max(3, Math.floor((right.value - sides.left) / 100))))

/** A line breaks where nothing counts and where a period is missing. */
function pathOf(line: PlotLine, y: (value: number) => number): string {
  let previousTime = -Infinity
  return showLonePoints(line.points.map(([at, value]) => {
    if (value === null) { previousTime = -Infinity; return '' }
    const sign = at - previousTime > line.step * 1.5 ? 'M' : 'L'
    previousTime = at
    return `${sign}${x(at).toFixed(1)} ${y(value).toFixed(1)}`
  }).join(''))
}
/** The line's path closed down to the limit, to fill the area above the limit. */
const areaOf = (line: PlotLine, y: (value: number) => number) => pathOf(line, y).split('M').filter(Boolean).map(part => {
  const points = part.split('L')
  const base = y(line.limit!).toFixed(1)
  return `M${points[0]!.split(' ')[0]} ${base}L${points.join('L')}L${points[points.length - 1]!.split(' ')[0]} ${base}Z`
}).join('')

const endsOf = (frame: typeof frames.value[number]) => {
  const ends = frame.plot.lines.flatMap(line => {
    const last = [...line.points].reverse().find(([, value]) => value !== null)
    return last ? [{ line, value: last[1]!, y: frame.y(last[1]!) }] : []
  })
  const places = spread(ends.map(end => end.y + 4), 15, frame.top + 6, frame.top + frame.size + 8)
  return ends.map((end, at) => ({ ...end, place: places[at]! }))
}

/** A lane's labels are shown where they fit; the others appear only in the tooltip. */
const marksOf = (one: Lane) => {
  let nextFreeX = -Infinity
  return one.marks.filter(mark => mark.until > props.from && mark.from < props.until).map(mark => {
    const [left, end] = [x(Math.max(mark.from, props.from)), x(Math.min(mark.until, props.until))]
    const size = Math.max(3, end - left)
    const room = mark.word.length * 12.5 + 8
    const inside = size > room
    const start = inside ? left + size / 2 : left + size + 5
    const covered = () => one.marks.some(other => other.from > mark.from && x(other.from) < start + room)
    const fits = inside || (start > nextFreeX && start + room < right.value + 30 && !covered())
    if (fits) nextFreeX = Math.max(nextFreeX, inside ? left + size : start + room)
    else nextFreeX = Math.max(nextFreeX, left + size)
    return { mark, left, size, inside, start, word: fits ? mark.word : '' }
  })
}

// The time range being dragged, starting where the button was pressed.
const dragRange = ref<[number, number]>()
const hoverTime = ref<number>()
const selectionBox = computed(() => {
  const stretch = dragRange.value ? [Math.min(...dragRange.value), Math.max(...dragRange.value)] as const : props.selection
  if (!stretch || stretch[1] <= props.from || stretch[0] >= props.until) return undefined
  return { left: x(Math.max(stretch[0], props.from)), right: x(Math.min(stretch[1], props.until)) }
})
const placeOf = (event: PointerEvent) => event.clientX - box.value!.getBoundingClientRect().left
function startDrag(event: PointerEvent) {
  if (event.button !== 0) return
  ;(event.currentTarget as Element).setPointerCapture(event.pointerId)
  dragRange.value = [timeAt(placeOf(event)), timeAt(placeOf(event))]
}
function onPointerMove(event: PointerEvent) {
  hoverTime.value = timeAt(placeOf(event))
  if (dragRange.value) dragRange.value = [dragRange.value[0], hoverTime.value]
}
function endDrag() {
  const stretch = dragRange.value
  dragRange.value = undefined
  if (!stretch) return
  const wide = Math.abs(x(stretch[1]) - x(stretch[0])) > 5
  emit('select', wide ? [Math.min(...stretch), Math.max(...stretch)] : undefined)
}

/** The tooltip: the values nearest to the pointer. */
const tip = computed(() => {
  const at = hoverTime.value
  if (at === undefined || dragRange.value) return undefined
  const step = Math.min(...props.plots.flatMap(plot => plot.lines.map(line => line.step)))
  const rows = props.plots.map(plot => ({
    plot,
    values: plot.lines.map(line => {
      const point = line.points.reduce<readonly [number, number | null, string?] | undefined>(
        (best, one) => (best && Math.abs(best[0] - at) <= Math.abs(one[0] - at) ? best : one), undefined)
      const near = point && Math.abs(point[0] - at) <= line.step ? point : undefined
      return { line, text: near?.[1] === null || near === undefined ? near?.[2] ?? '缺数' : `${numberText(near[1], 3)} ${plot.unit}` }
    }),
  }))
  return { when: minuteText(Math.round(at / step) * step), rows, left: x(at) }
})
const ariaLabel = computed(() => `曲线：${props.plots.map(plot => `${plot.title}，${plot.lines.map(line => line.name).join('、')}`).join('；')}`)
</script>

<template>
  <div ref="box" class="stack">
    <svg v-if="width" :width="width" :height="Math.max(height, plotsEnd + bottom)" role="img" :aria-label="ariaLabel" @pointerdown="startDrag"
      @pointermove="onPointerMove"
      @pointerup="endDrag"
      @pointercancel="dragRange = undefined" @pointerleave="hoverTime = undefined">
      <g v-for="(frame, at) in frames" :key="frame.plot.key">
        <text x="4" :y="frame.top - 14" class="title">{{ frame.plot.title }}<tspan dx="8" class="unit">{{ frame.plot.unit }}{{ frame.plot.note }}</tspan></text>
        <line v-for="tick in times" :key="tick.at" :x1="x(tick.at)" :x2="x(tick.at)" :y1="frame.top" :y2="frame.top + frame.size" class="grid" />
        <g v-for="tick in frame.ticks" :key="tick">
          <line :x1="sides.left" :x2="right" :y1="frame.y(tick)" :y2="frame.y(tick)" class="grid" :class="{ base: tick === frame.ticks[0] }" />
          <text :x="sides.left - 8" :y="frame.y(tick) + 4" class="tick">{{ numberText(tick) }}</text>
        </g>
        <g v-for="(limit, n) in frame.plot.limits" :key="limit.label + limit.value">
          <line :x1="sides.left" :x2="right" :y1="frame.y(limit.value)" :y2="frame.y(limit.value)" class="limit" />
          <text v-if="at === 0 || n === 0" :x="sides.left + 6" :y="frame.y(limit.value) + (frame.y(limit.value) < frame.top + 12 ? 15 : -6)"
            class="limit-word">{{ limit.label }}</text>
        </g>
        <g v-for="(line, n) in frame.plot.lines" :key="line.key">
          <template v-if="line.limit !== undefined">
            <clipPath :id="`${id}-${at}-${n}`"><rect :x="sides.left" :y="frame.top - 8" :width="right - sides.left"
              :height="Math.max(0, frame.y(line.limit) - frame.top + 8)" /></clipPath>
            <path :d="areaOf(line, frame.y)" class="above" :clip-path="`url(#${id}-${at}-${n})`" />
          </template>
          <path :d="pathOf(line, frame.y)" class="line" :stroke="line.colour" :class="{ made: line.made }" />
        </g>
        <text v-for="end in endsOf(frame)" :key="end.line.key" :x="right + 6" :y="end.place" :style="{ fill: end.line.colour }" class="end">
          <tspan class="value">{{ numberText(end.value, 1) }}</tspan> {{ end.line.name }}
        </text>
      </g>
      <g v-if="lanes.length">
        <text x="4" :y="plotsEnd + 28" class="title">不参与判定和缺失的时段</text>
        <g v-for="(one, at) in lanes" :key="one.key">
          <text x="8" :y="plotsEnd + 47 + at * laneHeight" class="lane">{{ one.name }}</text>
          <g v-for="(item, n) in marksOf(one)" :key="n">
            <title>{{ item.mark.word }}：{{ minuteText(item.mark.from) }} 至 {{ minuteText(item.mark.until) }}</title>
            <rect :x="item.left" :y="plotsEnd + 35 + at * laneHeight" :width="item.size" height="15" rx="2" :class="item.mark.kind" />
            <text :x="item.start" :y="plotsEnd + 47 + at * laneHeight" class="mark" :class="{ inside: item.inside }">{{ item.word }}</text>
          </g>
        </g>
      </g>
      <text v-for="tick in times" :key="tick.at" :x="x(tick.at)" :y="plotsEnd + bottom - 8" class="time">{{ tick.word }}</text>
      <template v-if="selectionBox">
        <rect v-for="frame in frames" :key="frame.plot.key" :x="selectionBox.left" :width="selectionBox.right - selectionBox.left" :y="frame.top"
          :height="frame.size"
          class="chosen" />
      </template>
      <line v-if="tip" :x1="tip.left" :x2="tip.left" y1="20" :y2="plotsEnd" class="pointer" />
    </svg>
    <div v-if="tip" class="said" :style="tip.left > width / 2 ? { right: `${width - tip.left + 12}px` } : { left: `${tip.left + 12}px` }">
      <b>{{ tip.when }}</b>
      <template v-for="row in tip.rows" :key="row.plot.key">
        <p v-for="value in row.values" :key="value.line.key" class="unbroken"><i :style="{ background: value.line.colour }"
          />{{ value.line.name }} {{ row.plot.title }} <b>{{ value.text }}</b></p>
      </template>
    </div>
  </div>
</template>

<style scoped>
.stack { position: relative; flex: 1; min-width: 0; min-height: 0; overflow: hidden; }
svg { display: block; cursor: crosshair; touch-action: pan-y; user-select: none; }
text { font-size: 12px; fill: var(--ink-2); }
.title { font-size: 14px; font-weight: 600; fill: var(--ink); }
.unit { font-size: 12px; font-weight: 400; fill: var(--ink-2); }
.tick { text-anchor: end; } .time { text-anchor: middle; }
.grid { stroke: #edf1ef; } .base { stroke: #cfd7d3; }
.limit { stroke: var(--overdue); stroke-width: 1.2; stroke-dasharray: 5 3; }
.limit-word { fill: var(--overdue-text); font-weight: 600; paint-order: stroke; stroke: #fff; stroke-width: 3px; }
.line { fill: none; stroke-width: 1.8; stroke-linejoin: round; } .made { stroke-dasharray: 2 3; }
.above { fill: rgb(192 57 43 / 14%); }
.end .value { font-size: 14px; font-weight: 600; }
.mark { dominant-baseline: auto; } .inside { text-anchor: middle; }
.stopped { fill: #dfe5e2; } .invalid, .mark-band { fill: #cfdff0; } .missing { fill: #fff; stroke: #7d8681; stroke-dasharray: 3 2; } .before { fill: #f0f2f1; }
.chosen { fill: rgb(31 111 92 / 12%); stroke: var(--accent); stroke-width: 1.2; pointer-events: none; }
.pointer { stroke: #7d8681; pointer-events: none; }
.said {
  position: absolute; top: 26px; max-width: 340px; padding: 6px 10px; background: rgb(255 255 255 / 96%); border: 1px solid var(--line);
  border-radius: var(--radius);
  box-shadow: var(--float); font-size: 12px; pointer-events: none;
}
.said i { display: inline-block; width: 10px; height: 3px; margin-right: 5px; vertical-align: middle; }
</style>
