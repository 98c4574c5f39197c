<script setup lang="ts">
import { computed, ref } from 'vue'
import { RouterLink } from 'vue-router'
import { get } from '@/api/client'
import { usePage } from '@/frame/usePage'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import { useLive } from '@/ui/useLive'
import { useFollowingLoad } from '@/ui/useLoad'
import { plainText, today } from '@/ui/format'
import GapHour from './GapHour.vue'
import { dueWords, gravity, monthOf, percent, type Calendar, type DueState } from './rate'

/** One outlet's month as a grid of days and hours, showing whether each hour's data arrived, was late, is missing or invalid, or fell in a stoppage. */
const page = usePage(() => load.data.value && `缺数日历 ${load.data.value.outletName}`)
const id = page.param('id')
const month = ref(String(page.route.query.month ?? monthOf(today())))
const factor = ref('')
const load = useFollowingLoad(() => get('/api/transmission/calendar', { outletId: id, month: monthOf(month.value) }))
useLive('transmission', () => void load.reload())

const chosenHour = ref<string>()
const isDrawerOpen = ref(false)
const hours = Array.from({ length: 24 }, (_, hour) => hour)

const wordsByLetter = computed(() => new Map((load.data.value?.words ?? []).map(word => [word.letter, word])))
type Day = Calendar['days'][number]
const codes = computed(() => (factor.value ? [factor.value] : (load.data.value?.factors ?? []).map(one => one.code)))

function cellOf(day: Day, hour: number): { state: DueState, text: string } {
  const factorStates = codes.value.map(code => wordsByLetter.value.get(day.letters[code]?.[hour] ?? 'n')).filter(word => word !== undefined)
  const worstState = factorStates.sort((one, other) => gravity.indexOf(one.state) - gravity.indexOf(other.state))[0]
  if (!worstState) return { state: 'pending', text: '未到时' }
  const worstCount = factorStates.filter(word => word.state === worstState.state).length
  return { state: worstState.state, text: factorStates.length > 1 && worstCount < factorStates.length
    ? `${worstState.text}（${worstCount}/${factorStates.length} 个因子）` : worstState.text }
}
const grid = computed(() => (load.data.value?.days ?? []).map(day => ({ day, cells: hours.map(hour => cellOf(day, hour)) })))
const stateCounts = computed(() => {
  const counts = new Map<DueState, number>()
  for (const line of grid.value) for (const cell of line.cells) counts.set(cell.state, (counts.get(cell.state) ?? 0) + 1)
  return counts
})

function openHour(day: string, hour: number) {
  chosenHour.value = `${day}T${String(hour).padStart(2, '0')}:00:00+08:00`
  isDrawerOpen.value = true
}
</script>

<template>
  <section class="gap-calendar">
    <header class="head in-row-wide gap-below">
      <h1>缺数日历</h1>
      <span v-if="load.data.value">
        <RouterLink :to="`/sources/${load.data.value.enterpriseId}`">{{ plainText(load.data.value.enterpriseName) }}</RouterLink> ·
        {{ plainText(load.data.value.outletName) }}
      </span>
      <el-date-picker v-model="month" type="month" value-format="YYYY-MM-DD" :clearable="false" aria-label="月份" class="no-print" />
      <el-radio-group v-model="factor" aria-label="因子" class="no-print">
        <el-radio-button value="">全部因子</el-radio-button>
        <el-radio-button v-for="one in load.data.value?.factors ?? []" :key="one.code" :value="one.code">{{ one.name }}</el-radio-button>
      </el-radio-group>
      <span class="grow" />
      <RouterLink v-if="load.data.value?.monitorId" :to="`/links/${load.data.value.monitorId}`">数采仪</RouterLink>
      <RouterLink :to="`/readings?outlet=${id}`">查看监测数据</RouterLink>
    </header>
    <LoadState :load="load">
      <template #default="{ data }">
        <EmptyState v-if="!data.factors.length" kind="nothing-found" title="该月无需要统计的数据"
          detail="该排放口未绑定数采仪，或未登记需要统计的因子（二氧化硫、氮氧化物、颗粒物、氧含量、流量；化学需氧量、氨氮、总磷、总氮、流量）。" />
        <template v-else>
          <ul class="legend" aria-label="图例">
            <li v-for="(word, state) in dueWords" :key="state">
              <span class="cell" :class="state">{{ word.sign }}</span>{{ word.word }} <b>{{ stateCounts.get(state) ?? 0 }}</b>
            </li>
          </ul>
          <div class="card scroll">
            <table>
              <thead>
                <tr>
                  <th scope="col">日</th>
                  <th v-for="hour in hours" :key="hour" scope="col">{{ hour }}</th>
                  <th scope="col" class="number">补全</th>
                  <th scope="col" class="number">即时</th>
                </tr>
              </thead>
              <tbody>
                <tr v-for="line in grid" :key="line.day.day">
                  <th scope="row">
                    {{ Number(line.day.day.slice(8)) }}日<small v-if="!line.day.closed" class="hint">未日结</small>
                    <small v-else-if="line.day.counts > 1" class="hint">统计{{ line.day.counts }}次</small>
                  </th>
                  <td v-for="(cell, hour) in line.cells" :key="hour">
                    <button type="button" class="cell" :class="cell.state" :title="`${line.day.day} ${hour}时：${cell.text}`"
                      :aria-label="`${line.day.day} ${hour}时：${cell.text}`" @click="openHour(line.day.day, hour)">
                      {{ dueWords[cell.state].sign }}
                    </button>
                  </td>
                  <td class="number">{{ percent(line.day.product) }}</td>
                  <td class="number">{{ percent(line.day.productThen, '无') }}</td>
                </tr>
              </tbody>
            </table>
          </div>
          <p class="hint">每格一小时，多个因子时显示最需要关注的一种；点击查看该小时各因子、缺失原因和原始报文。右侧为当日传输有效率。</p>
        </template>
      </template>
    </LoadState>
    <el-drawer v-model="isDrawerOpen" size="460px" title="该小时的数据"><GapHour v-if="isDrawerOpen && chosenHour" :key="chosenHour" :outlet="id"
      :at="chosenHour" /></el-drawer>
  </section>
</template>

<style scoped>
.head :deep(.el-date-editor) { flex: none; width: 130px; }
.legend { display: flex; flex-wrap: wrap; gap: var(--gap-2) var(--gap-4); margin: 0 0 var(--gap-3); padding: 0; list-style: none; color: var(--ink-2); }
.legend li { display: flex; align-items: center; gap: 6px; }
.legend b { color: var(--ink); font-variant-numeric: tabular-nums; }
.scroll { overflow: auto; padding: var(--gap-2); margin-bottom: var(--gap-2); }
table { width: 100%; }
th, td { padding: 1px 2px; text-align: center; font-weight: 400; white-space: nowrap; font-size: 13px; font-variant-numeric: tabular-nums; }
thead th { color: var(--ink-2); padding-bottom: 4px; }
tbody th { text-align: left; padding-right: 8px; }
tbody th small { margin-left: 4px; font-size: 12px; }
.number { text-align: right; padding-left: 8px; }
.cell {
  display: inline-flex; align-items: center; justify-content: center; width: 100%; min-width: 24px;
  height: 22px; padding: 0; border: 1px solid var(--line); border-radius: 2px; font-size: 12px;
  background: var(--surface); color: var(--ink-3);
}
button.cell { cursor: pointer; }
.legend .cell { width: 24px; }
.received { background: #eef7f1; color: var(--in-time-text); border-color: #cfe6d8; }
.late { background: #edf3f9; color: #265c94; border-color: #b4cbe3; }
.tooLate { background: #fcf1e6; color: #9a4f06; border-color: #e8c39d; }
.missing { background: #f6d5d1; color: #8c2318; border-color: #e3b7b1; font-weight: 600; }
.invalid { background: repeating-linear-gradient(45deg, #eceeed 0 4px, #dfe3e1 4px 8px); color: var(--ink); border-color: #cdd4d0; }
.stopped { background: #e9edeb; color: var(--paused-text); border-color: #d3d8d5; }
.outage { background: #fdf8e3; color: #6b5400; border-color: #e2d49a; }
.check { background: #f4effa; color: #5d3f87; border-color: #d6c8e6; }
</style>
