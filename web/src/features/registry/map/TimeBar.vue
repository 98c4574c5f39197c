<script setup lang="ts">
import { useIntervalFn } from '@vueuse/core'
import { computed, onDeactivated, watch } from 'vue'
import { dayOfCell, today } from '@/ui/format'

/** A slider over the hours of one day, dragged by hand or played hour by hour. */
const props = defineProps<{
  /** Hours of the day that are over. */
  hours: number
  shownDay: string
}>()
const day = defineModel<string>('day', { required: true })
/** Empty for the latest hour. */
const hour = defineModel<string>('hour', { required: true })

const shownHour = computed({
  get: () => (hour.value === '' ? Math.max(0, props.hours - 1) : Number(hour.value)),
  set: now => { hour.value = String(now) },
})
const { isActive: playing, pause: stop, resume } = useIntervalFn(() => {
  if (shownHour.value >= props.hours - 1) stop()
  else shownHour.value += 1
}, 700, { immediate: false })
function togglePlay() {
  if (playing.value) { stop(); return }
  if (shownHour.value >= props.hours - 1) shownHour.value = 0
  resume()
}
watch(() => props.hours, stop)
onDeactivated(stop)
</script>

<template>
  <div class="bar" role="group" aria-label="时间轴">
    <button class="outlined" type="button" :aria-label="playing ? '暂停' : '播放'" :disabled="hours < 2" @click="togglePlay">{{ playing ? '停' : '▶' }}</button>
    <el-date-picker :model-value="shownDay" type="date" size="small" value-format="YYYY-MM-DD" :clearable="false" aria-label="日期" class="day"
      :disabled-date="(date: Date) => dayOfCell(date) > today()" @update:model-value="(now: string) => { [day, hour] = [now, ''] }" />
    <input v-model.number="shownHour" type="range" min="0" :max="Math.max(0, hours - 1)" step="1" aria-label="小时" :aria-valuetext="`${shownHour}时`"
      @input="stop">
    <output>{{ hours ? `监测点位 ${shownHour} 时` : '监测点位无数据' }}</output>
  </div>
</template>

<style scoped>
.bar { display: flex; align-items: center; gap: var(--gap-2); font-size: 13px; }
button { width: 30px; height: 28px; color: var(--accent); cursor: pointer; }
.day { width: 130px; }
.bar :deep(.el-date-editor.el-input) { width: 130px; }
input { flex: 1; min-width: 90px; accent-color: var(--accent); }
output { flex: none; min-width: 92px; white-space: nowrap; font-variant-numeric: tabular-nums; }
</style>
