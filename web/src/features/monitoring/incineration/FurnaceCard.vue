<script setup lang="ts">
import StateTag from '@/ui/StateTag.vue'
import { numberText, plainText, shortText, unitText } from '@/ui/format'
import { markStates } from '@/features/monitoring/marks/mark'
import SlotStrip from './SlotStrip.vue'
import { hoursText, levelTone, lowStates, type FurnaceView } from './plant'

/** One furnace: temperature now, pollutants with limits, the day's slots, accounts, marks. */
defineProps<{ furnace: FurnaceView, mayMark: boolean }>()
const formatValue = (value: number | null | undefined) => (value === null || value === undefined ? '缺' : numberText(Number(value), 2))
</script>

<template>
  <article class="furnace">
    <header class="in-row">
      <h2>{{ plainText(furnace.name) }} <span class="hint">{{ furnace.kind }} · {{ plainText(furnace.outletName) }}</span></h2>
      <StateTag :word="furnace.condition" :tone="furnace.condition === '正常运行' ? 'good' : 'blue'" />
      <span class="grow" />
      <RouterLink :to="`/marks/desk?outlet=${furnace.outletId}&day=${furnace.day}`">
        {{ mayMark ? '标记' : '标记填报' }}
      </RouterLink>
      <RouterLink :to="`/readings?outlet=${furnace.outletId}`">曲线</RouterLink>
    </header>
    <div class="top">
      <div class="heat" :class="{ cold: furnace.celsius !== null && furnace.celsius < furnace.threshold }">
        <span class="hint">炉膛温度</span>
        <b>{{ furnace.celsius === null ? '无数据' : `${numberText(furnace.celsius, 1)}℃` }}</b>
        <span class="hint">{{ furnace.celsiusAt ? `${shortText(furnace.celsiusAt)}，规定不低于 ${furnace.threshold}℃` : '近30分钟未收到炉温' }}</span>
        <p>
          <StateTag v-bind="lowStates[furnace.lowOutcome]" /> 今日低于 {{ furnace.threshold }}℃ <b>{{ furnace.low }}</b> 次，允许 {{ furnace.allowed }}
          次<template v-if="furnace.free">；标记内 {{ furnace.free }} 次不计</template><template v-if="furnace.missing">；缺 {{ furnace.missing }} 个</template>
        </p>
      </div>
      <table class="ruled">
        <thead>
          <tr>
            <th scope="col">污染物</th>
            <th scope="col">实时</th>
            <th scope="col">小时均值</th>
            <th scope="col">小时限值</th>
            <th scope="col">当日均值</th>
            <th scope="col">日限值</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="one in furnace.pollutants" :key="one.code">
            <td>{{ one.name }} <span class="hint">{{ unitText(one.unit) }}</span></td>
            <td>{{ formatValue(one.now) }}</td>
            <td>{{ formatValue(one.hourMean) }}</td>
            <td>{{ one.hourLimit ?? '无' }}</td>
            <td :class="{ over: one.over }">
              {{ formatValue(one.dayMean) }} <span class="hint">{{ one.hours }} 小时</span><StateTag v-if="one.over" word="高于限值" tone="bad" />
            </td>
            <td>{{ one.dayLimit ?? '无' }}</td>
          </tr>
        </tbody>
      </table>
    </div>
    <SlotStrip :slots="furnace.slots" :temperatures="furnace.temperatures" :threshold="furnace.threshold" />
    <div class="bottom">
      <ul class="accounts in-column-close unmarked" aria-label="豁免时长">
        <li v-for="one in furnace.accounts" :key="one.code">
          <span>{{ one.name }}（{{ one.period === 'quarter' ? '本季度' : '本年' }}）</span>
          <span class="bar" :title="`已用 ${hoursText(one.usedMinutes)}`">
            <i :class="levelTone(one.level)" :style="{ width: `${Math.min(100, one.usedMinutes / one.allowedMinutes * 100)}%` }" />
          </span>
          <span class="figure">{{ hoursText(one.usedMinutes) }} / {{ one.allowedMinutes / 60 }} 小时</span>
          <StateTag v-if="one.level" :word="one.beyondMinutes ? `超出 ${hoursText(one.beyondMinutes)}` : `已过 ${one.level}%`" :tone="levelTone(one.level)" />
        </li>
      </ul>
      <ul class="marks in-column-close unmarked" aria-label="当天的标记">
        <li v-if="!furnace.marks.length" class="hint">当天无标记，按正常运行判定。</li>
        <li v-for="mark in furnace.marks" :key="mark.id">
          <RouterLink :to="`/marks/${mark.id}`">{{ mark.name }}</RouterLink> {{ shortText(mark.fromAt) }} 至 {{ shortText(mark.toAt) }}
          <StateTag v-bind="markStates[mark.state]" />
        </li>
      </ul>
    </div>
  </article>
</template>

<style scoped>
.furnace {
  padding: var(--gap-3); background: var(--surface); border: 1px solid var(--line);
  border-radius: var(--radius); display: flex; flex-direction: column; gap: var(--gap-3);
}
.top { display: grid; grid-template-columns: 250px minmax(0, 1fr); gap: var(--gap-4); }
.heat { display: flex; flex-direction: column; gap: 2px; }
.heat > b { font-size: 34px; line-height: 1.2; font-variant-numeric: tabular-nums; color: var(--in-time-text); }
.heat.cold > b { color: var(--overdue-text); }
.heat p { margin: 6px 0 0; }
th, td { text-align: right; white-space: nowrap; }
th:first-child, td:first-child { text-align: left; }
.over { color: var(--overdue-text); font-weight: 600; }
.bottom { display: grid; grid-template-columns: minmax(0, 1.2fr) minmax(0, 1fr); gap: var(--gap-4); }
.accounts li { display: grid; grid-template-columns: 200px minmax(60px, 1fr) 130px auto; gap: var(--gap-2); align-items: center; }
.figure { font-variant-numeric: tabular-nums; text-align: right; }
.bar { display: block; height: 10px; border-radius: 5px; background: #e6ebe8; overflow: hidden; }
.bar i { display: block; height: 100%; }
.bar .good { background: #6fb08a; }
.bar .near { background: #d9a520; }
.bar .orange { background: #d9741f; }
.bar .bad { background: #b3261e; }
@media (max-width: 1100px) { .top, .bottom { grid-template-columns: minmax(0, 1fr); } }
</style>
