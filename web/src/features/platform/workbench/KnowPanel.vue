<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import OverviewPanel from '@/features/platform/overview/OverviewPanel.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { useNow } from '@/ui/useNow'
import { clockOf, isLate, leadOf, whoseOf, type Item } from './rows'

/** 需要您知道: the items that a head is watching or is urged about, and a one-line summary of the team's work. */
const props = defineProps<{ items: readonly Item[] }>()
const MAX_ITEMS = 4
const now = useNow()
const team = useLoad(() => get('/api/workbench/team'))
useLive('turns', () => void team.reload(), 5_000)
const lateCount = computed(() => team.data.value?.items.filter(item => isLate(item, now.value)).length ?? 0)
const shownItems = computed(() => props.items.slice(0, MAX_ITEMS))
</script>

<template>
  <OverviewPanel title="需要您知道" class="know" :load="team" :to="items.length > MAX_ITEMS ? '/inbox?box=urged' : undefined" more="全部督办">
    <template #default="{ data }">
      <RouterLink v-for="item in shownItems" :key="item.id" :to="item.path" class="item">
        <span class="kind" :class="clockOf(item, now).state">{{ item.kind }}</span>
        <b>{{ leadOf(item) }}</b>
        <small>{{ [item.matter ? whoseOf(item) : '', `待${item.step}`, clockOf(item, now).word].filter(Boolean).join(' · ') }}</small>
      </RouterLink>
      <p v-if="!items.length" class="hint none">没有预警，也没有请您督办的事项。</p>
      <p class="team">全队在办 {{ data.total }} 件{{ lateCount ? `，其中逾期 ${lateCount} 件` : '，都在期限内' }}</p>
    </template>
  </OverviewPanel>
</template>

<style scoped>
.know.panel.panel { flex-grow: 0; }
.item { display: grid; grid-template-columns: auto minmax(0, 1fr); align-items: center; gap: 0 10px; padding: 4px 14px; color: var(--ink); font-size: 13px; }
.item > * { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; } .item:hover { text-decoration: none; } .item:hover b { color: var(--accent); }
.kind { max-width: 84px; padding: 0 6px; border-radius: 3px; background: #e5eefa; color: #25589a; font-size: 12px; }
.kind.overdue { background: #fbe9e7; color: var(--overdue-text); }
small { grid-column: 2; color: var(--ink-2); font-size: 12px; }
.none { padding: 0 14px 4px; }
.team { margin-top: 6px; padding: 8px 14px; border-top: 1px solid var(--line); background: var(--page); color: var(--ink-2); font-size: 13px; }
</style>
