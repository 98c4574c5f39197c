<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import OverviewPanel from '@/features/platform/overview/OverviewPanel.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import { shortName } from '../latest/latest'
import { needsDecision } from './morning'
import { useMorningSources } from './sources'

/** 今日核实 on the workbench. */
const load = useLoad(() => get('/api/morning'))
useLive(['findings', 'data-questions'], () => void load.reload(), 5_000)
const sources = useMorningSources()
const todayItems = computed(() => [
  ...(load.data.value?.matters ?? []).map(one => ({
    id: one.key, title: one.subject, place: `${shortName(one.enterpriseName)} · ${one.outletName}`,
    state: words.MorningStage[one.stage], done: !needsDecision(one),
  })),
  ...sources.value.flatMap(source => source.items),
])
const openItems = computed(() => todayItems.value.filter(one => !one.done))
</script>

<template>
  <OverviewPanel title="今日核实" hint="同一排放口、同一原因计为一件" :load="load" to="/morning" :more="openItems.length ? `剩余 ${openItems.length} 件` : '打开'">
    <div class="lines">
      <RouterLink v-for="one in openItems.slice(0, 6)" :key="one.id" :to="{ path: '/morning', query: { matter: one.id } }">
        <span><b>{{ plainText(one.title) }}</b><small>{{ plainText(one.place) }}</small></span>
        <StateTag v-bind="one.state" />
      </RouterLink>
      <p v-if="!openItems.length" class="hint">{{ todayItems.length ? `今日 ${todayItems.length} 件已办结。` : '今日暂无待核实的数据异常。' }}</p>
    </div>
  </OverviewPanel>
</template>

<style scoped>
a { display: flex; align-items: center; gap: var(--gap-3); padding: 7px 14px; border-top: 1px solid var(--line); color: var(--ink); text-decoration: none; }
a > :first-child { display: grid; flex: 1; } a:hover b { color: var(--accent); }
b, small { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; } b { font-weight: 600; } small { color: var(--ink-2); font-size: 12px; }
p { padding: 0 14px 14px; }
</style>
