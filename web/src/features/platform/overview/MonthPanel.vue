<script setup lang="ts">
import { computed, watch } from 'vue'
import { get } from '@/api/client'
import { useDivisions } from '@/frame/divisions'
import { ticksOf } from '@/ui/chart/scale'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { monthAndDay, numberText } from '@/ui/format'
import OverviewPanel from './OverviewPanel.vue'

/** 近 30 天超限小时: one column per day. Today's column is hatched, because the day is not over. */
defineProps<{ waitsFor?: string }>()
const divisions = useDivisions()
const load = useLoad(() => get('/api/overview/month', divisions.scope))
watch(() => divisions.scope, () => load.reload())
useLive('verdicts', () => void load.reload(), 5_000)

const days = computed(() => load.data.value?.days ?? [])
const ticks = computed(() => ticksOf(0, Math.max(4, ...days.value.map(day => day.air + day.water)), 3))
const axisMax = computed(() => ticks.value[ticks.value.length - 1]!)
const percentOf = (value: number) => `${value / axisMax.value * 100}%`
const spanOf = (from: string, to: string) => {
  const [first, last] = [days.value.findIndex(day => day.day >= from), days.value.filter(day => day.day <= to).length]
  return { left: `${first / 30 * 100}%`, width: `${Math.max(0, last - first) / 30 * 100}%` }
}
</script>

<template>
  <OverviewPanel title="近 30 天高于限值的小时数" :load="load" to="/verdicts?over=true" more="高于限值小时数" :waits-for="waitsFor">
    <template #head><span class="legend"><i class="air" />废气 <i class="water" />废水</span></template>
    <template #default="{ data }">
      <div class="plot">
        <div class="axis" aria-hidden="true"><span v-for="tick in ticks" :key="tick" :style="{ bottom: percentOf(tick) }">{{ tick }}</span></div>
        <div class="days">
          <i v-for="tick in ticks" :key="tick" class="grid" :style="{ bottom: percentOf(tick) }" />
          <div v-for="one in data.warnings" :key="one.path" class="warning" :style="spanOf(one.from, one.to)">
            <RouterLink :to="one.path" :title="`${one.level}预警`">{{ one.level }}预警</RouterLink>
          </div>
          <template v-for="(day, at) in data.days" :key="day.day">
            <component :is="day.behind ? 'RouterLink' : 'span'" :to="day.behind?.path" class="day"
              :class="{ today: at === data.days.length - 1, none: !day.behind }"
              :title="day.behind ? `${monthAndDay(day.day)}：废气 ${day.air}，废水 ${day.water}` : `${monthAndDay(day.day)}：无数据`"
              :aria-label="`${monthAndDay(day.day)} 高于限值 ${day.air + day.water} 小时`">
              <b v-if="at === data.days.length - 1" :class="{ fine: !(day.air + day.water) }">{{ day.air + day.water }}</b>
              <i class="water" :style="{ height: percentOf(day.water) }" /><i class="air" :style="{ height: percentOf(day.air) }" />
            </component>
          </template>
          <span v-if="data.mean !== null" class="mean"
            :style="{ bottom: percentOf(data.mean) }"><em>日均<br>{{ numberText(data.mean, data.mean < 10 ? 1 : 0) }}</em></span>
        </div>
      </div>
      <div class="dates" aria-hidden="true">
        <span v-for="at in [0, 7, 14, 21]" :key="at" :style="{ left: `${(at + .5) / 30 * 100}%` }">{{ monthAndDay(data.days[at]!.day) }}</span>
        <span :style="{ left: `${29.5 / 30 * 100}%` }">今天</span>
      </div>
    </template>
    <template #bones><div class="columns"><i v-for="at in 30" :key="at" :style="{ height: `${30 + at * 37 % 60}%` }" /></div></template>
  </OverviewPanel>
</template>

<style scoped>
.legend { color: var(--ink-2); font-size: 12px; }
.legend i { display: inline-block; width: 9px; height: 9px; margin-left: 6px; border-radius: 2px; }
.air { background: var(--series-1); } .water { background: #5f95cc; }
.plot { display: flex; flex: 1; min-height: 60px; padding: 18px 44px 0 14px; }
.axis { position: relative; width: 24px; color: var(--ink-2); font-size: 12px; font-variant-numeric: tabular-nums; }
.axis span { position: absolute; right: 7px; transform: translateY(50%); }
.days { position: relative; display: flex; flex: 1; align-items: stretch; border-bottom: 1px solid #cfd7d3; }
.grid { position: absolute; right: 0; left: 0; height: 1px; background: #edf1ef; }
.day { position: relative; z-index: 1; display: flex; flex: 1; flex-direction: column; justify-content: flex-end; padding: 0 1.5px; }
.day:hover { background: rgb(31 111 92 / 8%); }
.day b { color: var(--overdue-text); text-align: center; font-size: 13px; line-height: 18px; }
.day .fine { color: var(--in-time-text); }
.today .air { background: repeating-linear-gradient(135deg, var(--series-1) 0 2px, #8fb7ae 2px 4px); }
.today .water { background: repeating-linear-gradient(135deg, #5f95cc 0 2px, #b4cbe3 2px 4px); }
.none { border-bottom: 2px dotted #b9c4bf; }
.mean { position: absolute; z-index: 1; right: 0; left: 0; border-top: 1px dotted var(--ink-2); pointer-events: none; }
.mean em {
  position: absolute; top: -8px; left: calc(100% + 6px); color: var(--ink-2); font-size: 12px; font-style: normal; line-height: 1.15;
  white-space: nowrap;
}
.warning { position: absolute; top: -16px; bottom: 0; background: #fcf1e6; text-align: center; }
.warning a { display: block; height: 15px; color: #9a4f06; font-size: 12px; line-height: 15px; overflow: hidden; background: inherit; }
.dates { position: relative; flex: none; height: 24px; margin: 0 44px 2px 38px; color: var(--ink-2); font-size: 12px; }
.dates span { position: absolute; top: 3px; transform: translateX(-50%); white-space: nowrap; }
.columns { display: flex; flex: 1; align-items: flex-end; gap: 4px; }
.columns i { flex: 1; background: #e9edeb; }
</style>
