<script setup lang="ts">
import { computed, watch } from 'vue'
import { get } from '@/api/client'
import { useDivisions } from '@/frame/divisions'
import { useMenuChoices } from '@/frame/menuChoices'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { minuteText, monthAndDay, today, weekdayOf } from '@/ui/format'
import AreasPanel from './AreasPanel.vue'
import Headline from './Headline.vue'
import MonthPanel from './MonthPanel.vue'
import NearLimits from './NearLimits.vue'
import StagesPanel from './StagesPanel.vue'
import StartHere from './StartHere.vue'
import TodayPanel from './TodayPanel.vue'

/** Overview of today's state. The panels load independently in a fixed grid, so the layout does not jump. */
const [divisions, choices] = [useDivisions(), useMenuChoices()]
const load = useLoad(() => get('/api/overview/today', divisions.scope))
watch(() => divisions.scope, () => void load.reload())
useLive(['verdicts', 'orders'], () => void load.reload(), 5_000)

const overview = computed(() => load.data.value)
const hasNoOutlets = computed(() => overview.value?.outlets === 0)
const placeholder = (word: string) => (hasNoOutlets.value ? word : undefined)
const todayLabel = computed(() => `${monthAndDay(today())} 周${'一二三四五六日'[weekdayOf(today()) - 1]}`)
</script>

<template>
  <div v-if="choices.noLoggers" class="card">
    <h1>本局不接收自动监测数据</h1>
    <p>
      本页汇总自动监测和督办的情况，登记第一台监测设备后显示。今日待办事项见<RouterLink to="/">我的待办</RouterLink>，检查和办案的数据见<RouterLink
        to="/analysis">执法统计</RouterLink>。
    </p>
  </div>
  <div v-else class="overview">
    <header>
      <h1 v-if="hasNoOutlets">暂无排放口联网，完成以下三步即可查看数据</h1>
      <Headline v-else-if="overview" :now="overview" />
      <h1 v-else-if="load.problem.value">未能读取今日情况：{{ load.problem.value.title }}</h1>
      <i v-else class="bone" aria-label="正在读取" />
      <span class="stamp">
        {{ todayLabel }} · {{ divisions.chosenName }}<template
        v-if="overview?.until"> · 数据至 {{ minuteText(overview.until).slice(11) }} · {{ overview.enterprises }} 家企业，{{
          overview.outlets }} 个排放口</template>
      </span>
    </header>
    <StartHere v-if="hasNoOutlets" />
    <NearLimits v-else class="tall" />
    <TodayPanel :load="load" :waits-for="placeholder('接入满一周后，可与平日比较')" />
    <NearLimits v-if="hasNoOutlets" waits-for="收到小时值后，按超标风险排序" />
    <MonthPanel :waits-for="placeholder('按日显示，点击可查看具体小时')" />
    <StagesPanel :waits-for="placeholder('第一张督办单发出后，可查看各环节用时')" />
    <AreasPanel :waits-for="placeholder('对比高于限值、传输和反馈情况')" />
  </div>
</template>

<style scoped>
.overview {
  display: grid; flex: 1; grid-template-columns: minmax(0, 17fr) minmax(0, 12fr); grid-template-rows: auto 256px minmax(236px, 1fr) 200px;
  gap: var(--gap-3); min-height: 0; margin: -4px 0 0;
}
header { display: flex; flex-wrap: wrap; grid-column: 1 / -1; align-items: baseline; justify-content: space-between; gap: 2px var(--gap-4); }
h1 { font-size: 22px; line-height: 1.4; }
.tall { grid-row: span 2; }
.stamp { color: var(--ink-2); font-size: 13px; }
.bone { width: 380px; height: 22px; margin: 5px 0 4px; border-radius: 2px; background: #dfe5e2; }
@media (max-height: 800px) { .overview { grid-template-rows: auto 220px minmax(186px, 1fr) 186px; gap: 10px var(--gap-3); } }
@media (max-width: 1100px) { .overview { display: flex; flex-direction: column; } .overview > section { min-height: 230px; } }
</style>
