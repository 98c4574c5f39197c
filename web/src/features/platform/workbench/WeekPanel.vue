<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import OverviewPanel from '@/features/platform/overview/OverviewPanel.vue'
import type { Load } from '@/ui/useLoad'
import { plainText, today, weekdayOf } from '@/ui/format'

/** An officer's visits in the coming week, up to two per day. A day with more shows one visit and a link counting the rest. */
const props = defineProps<{ load: Load<Schemas['ReadOwnVisitsTrips']> }>()
const days = computed(() => [1, 2, 3, 4, 5, 6, 7].map(dayOffset => today(dayOffset)).map(day => ({
  day, name: `${Number(day.slice(8))} ${'一二三四五六日'[weekdayOf(day) - 1]}`, trips: props.load.data.value?.items.filter(trip => trip.on === day) ?? [],
})))
</script>

<template>
  <OverviewPanel class="week" :title="`往后 ${days.length} 天`" hint="虚框是尚未接受的任务" :load="load" to="/tasks/week" more="排班">
    <div class="days">
      <div v-for="{ day, name, trips } in days" :key="day">
        <small>{{ name }}</small>
        <RouterLink v-for="trip in trips.slice(0, trips.length > 2 ? 1 : 2)" :key="trip.id" :to="`/tasks/${trip.id}`" :title="plainText(trip.target)"
          :class="{ open: trip.state === 'dispatched' }">
          {{ trip.tag }}
        </RouterLink>
        <RouterLink v-if="trips.length > 2" :to="`/tasks/week?on=${day}`">另 {{ trips.length - 1 }} 项</RouterLink>
        <i v-for="free in Math.max(0, 2 - trips.length)" :key="free" />
      </div>
    </div>
  </OverviewPanel>
</template>

<style scoped>
.week.panel.panel { flex-grow: 0; }
.days { display: grid; grid-template-columns: repeat(7, minmax(0, 1fr)); gap: 4px; padding: 0 14px 12px; text-align: center; }
small { color: var(--ink-2); font-size: 12px; }
a, i { display: block; height: 28px; margin-top: 4px; overflow: hidden; border-radius: 3px; background: var(--page); font-size: 12px; line-height: 26px; }
a { border: 1px solid #d2e2de; background: #d2e2de; color: var(--ink); white-space: nowrap; }
a.open { border: 1px dashed var(--accent); background: none; color: var(--accent); }
</style>
