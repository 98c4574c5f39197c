<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import FirstThings from '@/features/platform/overview/FirstThings.vue'
import Headline from '@/features/platform/overview/Headline.vue'
import NearLimits from '@/features/platform/overview/NearLimits.vue'
import { useSession } from '@/frame/session'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { minuteText, monthAndDay, plainText, today, weekdayOf } from '@/ui/format'
import DuesPanel from './DuesPanel.vue'
import KnownPanel from './KnownPanel.vue'
import RulesPanel from './RulesPanel.vue'

/** An enterprise's home page: its pending work, the state of its outlets, and the bureau's records about it. */
const session = useSession()
const load = useLoad(() => get('/api/overview/today'))
useLive(['verdicts', 'orders'], () => void load.reload(), 5_000)

const overview = computed(() => load.data.value)
const todayLabel = computed(() => `${monthAndDay(today())} 周${'一二三四五六日'[weekdayOf(today()) - 1]}`)
const firmLabel = computed(() =>
  (session.together ? `${session.plants.length} 家企业` : session.plants.find(one => one.id === session.post?.id)?.enterprise ?? ''))
</script>

<template>
  <div class="home">
    <header>
      <Headline v-if="overview" :now="overview" />
      <h1 v-else-if="load.problem.value">未能读取今天的情况：{{ load.problem.value.title }}</h1>
      <i v-else class="bone" aria-label="正在读取" />
      <span class="stamp">{{ todayLabel }} · {{ plainText(firmLabel) }}<template
        v-if="overview?.until"> · 数据至 {{ minuteText(overview.until).slice(11) }}</template></span>
    </header>
    <FirstThings />
    <NearLimits :own="!session.together" />
    <DuesPanel />
    <KnownPanel />
    <RulesPanel class="wide" />
  </div>
</template>

<style scoped>
.home {
  display: grid; flex: 1; grid-template-columns: minmax(0, 17fr) minmax(0, 12fr); grid-template-rows: auto 256px minmax(220px, 1fr) 190px; gap: var(--gap-3);
  min-height: 0; margin: -4px 0 0;
}
header { display: flex; flex-wrap: wrap; grid-column: 1 / -1; align-items: baseline; justify-content: space-between; gap: 2px var(--gap-4); }
h1 { font-size: 22px; line-height: 1.4; }
.stamp { color: var(--ink-2); font-size: 13px; }
.bone { width: 380px; height: 22px; margin: 5px 0 4px; border-radius: 2px; background: #dfe5e2; }
.wide { grid-column: 1 / -1; }
@media (max-width: 1100px) { .home { display: flex; flex-direction: column; } }
</style>
