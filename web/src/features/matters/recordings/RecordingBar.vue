<script setup lang="ts">
import { computed } from 'vue'
import { words } from '@/api/words'
import { shortText, toMillis, type Instant } from '@/ui/format'
import type { Beside } from './recording'

/** A time axis with the visit as stated in the record and each file below it. Periods that no file covers are hatched. */
const props = defineProps<{ beside: Beside }>()

const visit = computed(() => {
  const from = toMillis(props.beside.startedAt)
  return { from, to: Math.max(from + 60_000, toMillis(props.beside.endedAt ?? Date.now())) }
})
// Files outside the visit are left out and named below the bar, because a file from another day would shrink everything else to nothing.
const files = computed(() => props.beside.files
  .flatMap(file => (file.startedAt && !file.withdrawnFor ? [{ file, from: toMillis(file.startedAt), to: toMillis(file.startedAt) + file.milliseconds }] : []))
  .filter(one => one.to >= visit.value.from && one.from <= visit.value.to))
const axis = computed(() => ({
  from: Math.min(visit.value.from, ...files.value.map(one => one.from)), to: Math.max(visit.value.to, ...files.value.map(one => one.to)),
}))
const lanes = computed(() => Object.entries(words.RecorderKind)
  .map(([kind, { word }]) => ({ kind, word, files: files.value.filter(one => one.file.kind === kind) })).filter(lane => lane.files.length))
const gaps = computed(() => props.beside.coverage.mismatches.flatMap(({ from, to, sentence }) => (from && to ? [{ from, to, sentence }] : [])))

function spanStyle(from: Instant, to: Instant) {
  const toPercent = (millis: number) => `${100 * millis / (axis.value.to - axis.value.from)}%`
  return { left: toPercent(toMillis(from) - axis.value.from), width: toPercent(toMillis(to) - toMillis(from)) }
}
</script>

<template>
  <div v-if="lanes.length" class="bar" role="img" aria-label="音像文件与笔录时间的对照；不符之处见下方">
    <span>笔录时间</span>
    <div class="lane">
      <i class="visit" :style="spanStyle(visit.from, visit.to)" />
      <i v-for="hole in gaps" :key="hole.from" class="hole" :style="spanStyle(hole.from, hole.to)" :title="hole.sentence" />
    </div>
    <template v-for="lane in lanes" :key="lane.kind">
      <span>{{ lane.word }}</span>
      <div class="lane"><i v-for="one in lane.files" :key="one.file.id" :class="lane.kind" :style="spanStyle(one.from, one.to)" :title="one.file.name" /></div>
    </template>
    <p class="ends hint"><span>{{ shortText(axis.from) }}</span><span v-if="gaps.length">斜线：无记录的时段</span><span>{{ shortText(axis.to) }}</span></p>
  </div>
</template>

<style scoped>
.bar { display: grid; grid-template-columns: max-content 1fr; gap: var(--gap-1) var(--gap-3); align-items: center; font-size: var(--text-table); }
.lane { position: relative; height: 16px; background: var(--page); }
.lane i { position: absolute; top: 0; bottom: 0; min-width: 3px; }
.visit { background: var(--paused); }
.hole { background: repeating-linear-gradient(135deg, var(--near) 0 3px, var(--surface) 3px 7px); }
.bodyCamera { background: var(--series-1); }
.drone { background: var(--series-2); }
.ends { grid-column: 2; display: flex; justify-content: space-between; }
</style>
