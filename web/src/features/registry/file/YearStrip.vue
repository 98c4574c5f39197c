<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Schemas } from '@/api/served'
import { dateText, dayName, today, toMillis } from '@/ui/format'

/** Overview of a year: hours above a limit by week, and the bureau's actions. Clicking or dragging chooses a day. */
const props = defineProps<{
  /** The first day of the twelve months that are shown. */
  from: string
  weeks: readonly Schemas['CountWeeksWeek'][]
  events: readonly Schemas['SourceHappening'][]
  /** The day whose file is open. */
  day: string
}>()
const emit = defineEmits<{ pick: [day: string] }>()

const start = computed(() => toMillis(props.from))
const length = computed(() => toMillis(`${Number(props.from.slice(0, 4)) + 1}${props.from.slice(4)}`) - start.value)
const months = computed(() => Array.from({ length: 12 }, (_, at) => (Number(props.from.slice(5, 7)) - 1 + at) % 12 + 1))
const positionOf = (at: string) => (toMillis(at.length === 10 ? `${at}T12:00:00+08:00` : at) - start.value) / length.value * 100
const maxHours = computed(() => Math.max(12, ...props.weeks.map(week => week.exceeded + week.warned)))
const barHeight = (hours: number) => `${Math.round(hours / maxHours.value * 26)}px`
/** The bar of the current week ends at today. */
const barEnd = (from: string) => Math.min(positionOf(from) + 1.55, positionOf(today()))
const barPlace = (from: string) => ({ right: `${100 - barEnd(from)}%`, width: `${barEnd(from) - positionOf(from)}%` })

const marks: Record<string, string> = { 督办: 'order', 笔录: 'visit', 案件: 'case' }
const shownEvents = computed(() => props.events.filter(one => marks[one.kind] && one.at.length && positionOf(one.at) >= 0 && positionOf(one.at) <= 100))

const strip = ref<HTMLElement>()
const draggedDay = ref('')
function dayAt(event: PointerEvent) {
  const box = strip.value!.getBoundingClientRect()
  const share = Math.min(0.9999, Math.max(0, (event.clientX - box.left) / box.width))
  const day = dateText(start.value + share * length.value)
  return day > today() ? today() : day
}
function dragTo(event: PointerEvent) { if (event.buttons === 1) draggedDay.value = dayAt(event) }
function endDrag(event: PointerEvent) {
  if (!draggedDay.value && event.type !== 'pointerup') return
  emit('pick', dayAt(event))
  draggedDay.value = ''
}
const flagDay = computed(() => draggedDay.value || props.day)
const flagText = computed(() => (flagDay.value === today() ? '今天' : dayName(flagDay.value)))
</script>

<template>
  <div class="year">
    <div ref="strip" class="strip" aria-hidden="true" @pointerdown="dragTo" @pointermove="dragTo" @pointerup="endDrag">
      <i v-for="week in weeks" :key="week.from" class="bar" :class="{ later: week.from > day }"
        :style="{ ...barPlace(week.from), height: barHeight(week.exceeded + week.warned) }"
        :title="`${week.from} 起一周：超标 ${week.exceeded} 小时，预警 ${week.warned} 小时`">
        <b :style="{ height: barHeight(week.exceeded) }" />
      </i>
      <i v-for="one in shownEvents" :key="`${one.kind}${one.id}`" class="mark" :class="marks[one.kind]" :style="{ left: `${positionOf(one.at)}%` }"
        :title="one.title" />
      <span class="flag" :class="{ left: positionOf(flagDay) > 92 }" :style="{ left: `${positionOf(flagDay)}%` }"><em>{{ flagText }}</em></span>
      <small v-for="(month, at) in months" :key="month" :style="{ left: `${at / 12 * 100}%` }">{{ month }}月</small>
    </div>
    <ul class="legend unmarked" aria-hidden="true">
      <li><i class="hours" />超标小时</li><li><i class="mark order" />督办</li><li><i class="mark visit" />检查</li><li><i class="mark case" />案件</li>
    </ul>
  </div>
</template>

<style scoped>
.year { display: flex; align-items: flex-end; gap: var(--gap-4); min-width: 0; }
.strip { position: relative; flex: 1; height: 60px; min-width: 0; cursor: ew-resize; touch-action: pan-y; user-select: none; }
.strip::after { content: ''; position: absolute; inset: auto 0 18px; border-bottom: 1px solid #c3cac6; }
.bar { position: absolute; bottom: 19px; min-width: 4px; background: #cdd8d3; }
.later { opacity: .3; }
.bar b { position: absolute; inset: auto 0 0; background: #d99a92; }
.mark { position: absolute; bottom: 14px; width: 9px; height: 9px; margin-left: -4px; z-index: 1; box-shadow: 0 0 0 1px #fff; }
.order { border-radius: 50%; background: var(--near); } .visit { background: var(--alarm-blue); } .case { background: var(--accent); transform: rotate(45deg); }
.flag { position: absolute; top: 0; bottom: 18px; border-left: 2px solid var(--accent); z-index: 2; }
.flag em {
  position: absolute; left: -1px; padding: 0 6px; background: var(--accent); color: #fff; font-size: 12px; font-style: normal; line-height: 16px;
  white-space: nowrap;
}
.flag.left em { left: auto; right: 0; }
small { position: absolute; bottom: 0; color: var(--ink-2); font-size: 12px; line-height: 16px; }
.legend { display: grid; grid-template-columns: auto auto; gap: 2px var(--gap-3); margin: 0 0 18px; font-size: 12px; color: var(--ink-2); }
.legend i { position: static; display: inline-block; width: 9px; height: 9px; margin: 0 6px 0 0; box-shadow: none; }
.hours { background: #d99a92; }
@media (max-width: 900px) { .legend { display: none; } }
</style>
