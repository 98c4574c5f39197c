<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Schemas } from '@/api/served'
import { useWidth } from '@/ui/list/useWidth'
import { dayText } from '@/ui/words'
import { daysBetween, draw } from './procedure'

/** The stages of a case on time: done, now, ahead as usual, and what is left to the end of the limit. */
const props = defineProps<{ procedure: Schemas['Procedure'] }>()
const box = ref<HTMLElement>()
const width = useWidth(box)
const drawn = computed(() => draw(props.procedure, Math.max(width.value, 640) - 3))
const left = computed(() => (props.procedure.limit ? daysBetween(props.procedure.today, props.procedure.limit) : undefined))
const known = computed(() => props.procedure.stages.some(stage => stage.standing === 'ahead' && stage.to))
const ahead = computed(() => props.procedure.stages.some(stage => stage.standing === 'ahead'))
/** Pixels for the words of a clock. */
const ROOM = 260
const tracks = computed(() => props.procedure.clocks.slice(0, 3).map(clock => {
  const [from, to] = [drawn.value.at(clock.from), drawn.value.at(clock.to)]
  const rest = daysBetween(props.procedure.today, clock.to)
  return { ...clock, from, width: Math.max(6, to - from), rest, hears: clock.name.includes('陈述'),
    end: to + ROOM > width.value }
}))
/** Behind the bar; before it when that is too near the end; on it when it takes the whole width. */
const wordsAt = (one: { from: number, width: number, end: boolean }) => (!one.end ? { left: `${one.from + one.width + 8}px` }
  : one.from < ROOM ? { left: `${one.from + 16}px` } : { right: `${Math.max(width.value, 640) - one.from + 8}px` })
const over = computed(() => props.procedure.stages.every(stage => stage.standing === 'done'))
/** Several stages may fall on today; the mark stands at the one that runs. */
const todayAt = computed(() => Math.max(drawn.value.at(props.procedure.today), drawn.value.boxes.find(one => one.standing === 'now')?.left ?? 0))
/** The first day makes way for it. */
const startsAt = computed(() => (over.value || todayAt.value > 116 ? 0 : todayAt.value + 40))
/** A limit long past has no room for its words before its mark; they go behind it, clear of the first day. */
const limitWords = computed(() => {
  const at = props.procedure.limit ? drawn.value.at(props.procedure.limit) : Infinity
  return at < ROOM + 100 && todayAt.value > at + ROOM ? { left: `${Math.max(6, 150 - at)}px`, right: 'auto' } : undefined
})
/** Where the mark of today would cover the words of the limit, they stand a row higher. */
const crowded = computed(() => {
  const gap = props.procedure.limit ? drawn.value.at(props.procedure.limit) - todayAt.value : Infinity
  return !over.value && gap > -20 && gap < ROOM
})
</script>

<template>
  <section class="card procedure" aria-label="办案进度">
    <h2>
      办案进度
      <span class="hint"><span class="axis">横向是时间。</span>实色已办<template v-if="known">，虚框按本局常用天数推算</template><template
        v-else-if="ahead">，虚框待办；办结案件还少，暂不推算天数</template></span>
    </h2>
    <div class="scroll">
      <div ref="box" class="line" :class="{ crowded }">
        <span class="start" :style="{ left: `${startsAt}px` }">
          {{ dayText(procedure.from) }}{{ procedure.stages[0]?.name === '立案审批' ? ' 发现' : ' 立案' }}
        </span>
        <span v-if="procedure.limit" class="limit" :class="{ late: left! < 0 }" :style="{ left: `${drawn.at(procedure.limit)}px` }">
          <b :style="limitWords">{{ dayText(procedure.limit) }} {{ procedure.limitWord }}期满{{ procedure.provisional ? '（暂定）' : '' }}</b>
        </span>
        <ol class="boxes">
          <li v-for="(one, at) in drawn.boxes" :key="at" :class="[one.standing, { undone: one.undone }]"
            :style="{ left: `${one.left}px`, width: `${one.width - 2}px` }" :aria-current="one.standing === 'now' ? 'step' : undefined">
            <b>{{ one.name }}</b>
            <span v-if="one.undone">{{ one.undone }}</span><span v-else-if="one.days !== undefined">{{ one.days ? `${one.days} 天` : '当日' }}</span>
          </li>
        </ol>
        <span v-if="drawn.spare" class="spare" :style="{ left: `${drawn.spare.left}px`, width: `${drawn.spare.width}px` }">
          <i>{{ drawn.spare.days !== undefined ? '富余' : '还剩' }} <b>{{ drawn.spare.days ?? left }} 天</b></i>
        </span>
        <span v-if="!over" class="today" :class="{ first: todayAt < 20 }"
          :style="{ left: `${todayAt}px`, height: `${62 + tracks.length * 20}px` }"><b>今天</b></span>
        <div v-for="one in tracks" :key="one.name" class="track" :class="{ hears: one.hears, late: one.rest < 0 }">
          <i :style="{ left: `${one.from}px`, width: `${one.width}px` }" />
          <span :style="wordsAt(one)">
            <b>{{ one.name }}</b> 至 {{ dayText(one.to) }}，{{ one.rest < 0 ? `逾期 ${-one.rest} 天` : one.rest ? `剩 ${one.rest} 天` : '今天届满' }}
          </span>
        </div>
      </div>
    </div>
  </section>
</template>

<style scoped>
.procedure { container-type: inline-size; padding: var(--gap-3) var(--gap-4); }
h2 { font-size: 15px; } h2 .hint { margin-left: 6px; font-weight: 400; }
.scroll { overflow-x: auto; }
.line { position: relative; min-width: 640px; padding-top: 80px; padding-bottom: 2px; }
.start { position: absolute; top: 10px; color: var(--ink-2); font-size: 13px; }
.boxes { list-style: none; margin: 0; padding: 0; }
.boxes li {
  z-index: 1; position: absolute; top: 32px; height: 44px; display: flex; flex-direction: column; align-items: center; justify-content: center;
  overflow: hidden; white-space: nowrap; font-size: 13px; line-height: 1.4; font-variant-numeric: tabular-nums;
}
.boxes .done { background: #d2e2de; color: #174f42; }
.boxes .undone { background: #fbeeec; color: var(--overdue-text); }
.boxes .now { background: var(--accent); color: #fff; }
.boxes .ahead { border: 1px dashed var(--paused); color: var(--ink-2); }
.limit { position: absolute; top: 8px; bottom: 0; border-left: 2px dashed var(--overdue); }
.limit b { position: absolute; right: 6px; top: 0; color: var(--overdue-text); font-size: 13px; white-space: nowrap; }
.crowded { margin-top: 14px; } .crowded .limit { top: -14px; }
.spare { position: absolute; top: 54px; height: 0; border-top: 1px solid #7dbb93; text-align: center; font-size: 13px; }
.spare i { position: relative; top: -12px; padding: 0 8px; background: var(--surface); color: var(--in-time-text); font-style: normal; white-space: nowrap; }
.today { position: absolute; top: 18px; border-left: 2px solid var(--ink); pointer-events: none; }
.today b { position: absolute; top: -12px; left: 0; padding: 0 4px; transform: translateX(-50%); background: var(--surface); font-size: 12px;
  white-space: nowrap; }
.today.first b { transform: none; padding-left: 0; }
.track { position: relative; height: 20px; font-size: 13px; }
.track i { position: absolute; top: 8px; height: 5px; border-radius: 3px; background: #7dbb93; }
.track.hears i { background: var(--near); } .track.late i { background: var(--overdue); }
.track span { position: absolute; top: 0; padding: 0 4px; background: var(--surface); color: var(--ink-2); white-space: nowrap; }
.track b { color: var(--ink); } .track.late span { color: var(--overdue-text); }
/* No room for a line of time: the stages follow each other in rows, and the clocks are words. */
@container (width < 640px) {
  .line { display: flex; flex-wrap: wrap; justify-content: space-between; gap: var(--gap-1) var(--gap-3); min-width: 0; padding-top: var(--gap-2); }
  .start, .limit, .limit b, .boxes li, .spare i, .track span { position: static; padding: 0; }
  .axis, .today, .track i { display: none; }
  .limit { border: 0; } .crowded { margin-top: 0; }
  .boxes { display: flex; flex-wrap: wrap; gap: 2px; width: 100%; } .boxes li { flex: 0 0 calc(25% - 2px); white-space: normal; text-align: center; }
  .spare { display: contents; }
  .track { width: 100%; height: auto; } .track span { white-space: normal; }
}
</style>
