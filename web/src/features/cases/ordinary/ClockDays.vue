<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import { useDivisions } from '@/frame/divisions'
import { useLive } from '@/ui/useLive'
import { useFollowingLoad } from '@/ui/useLoad'
import { dayText } from '@/ui/format'

/** The four weeks ahead: how many clocks end on each day. A day opens its rows. */
const props = defineProps<{ side?: string, limit?: string, mine: boolean, chosen?: string }>()
const emit = defineEmits<{ choose: [day: string] }>()
const divisions = useDivisions()
const query = computed(() => ({ side: props.side, key: props.limit, mine: props.mine, ...divisions.scope }))
const load = useFollowingLoad(() => get('/api/clocks/days', query.value))
useLive('cases', () => void load.reload())
const maxCount = computed(() => Math.max(1, ...(load.data.value ?? []).map(day => day.count)))
</script>

<template>
  <div class="days" role="group" aria-label="今后四周每日届满的期限">
    <button v-for="(day, at) in load.data.value" :key="day.on" type="button" :class="{ rest: !day.workday, near: at <= 3 }" :aria-pressed="day.on === chosen"
      :aria-label="`${dayText(day.on)}届满 ${day.count} 项`" @click="emit('choose', day.on === chosen ? '' : day.on)">
      <b>{{ day.count || '' }}</b><i :style="{ height: `${day.count / maxCount * 40}px` }" />
      <span>{{ at === 0 ? '今天' : day.on.endsWith('-01') ? `${Number(day.on.slice(5, 7))}月` : Number(day.on.slice(8)) }}</span>
    </button>
  </div>
</template>

<style scoped>
.days { display: flex; height: 88px; gap: 2px; margin-bottom: var(--gap-2); }
button { display: flex; flex: 1; flex-direction: column; align-items: center; justify-content: flex-end; min-width: 0; padding: 2px 0; border: 0;
  border-radius: 4px; background: none; color: var(--ink); font: inherit; font-size: 12px; cursor: pointer; }
.rest { background: #f1f3f2; } button[aria-pressed=true] { box-shadow: inset 0 0 0 2px var(--accent); }
i { width: 60%; border-radius: 2px 2px 0 0; background: var(--accent); } .near i { background: var(--near-text); }
span { width: 100%; border-top: 1px solid var(--line); color: var(--ink-2); white-space: nowrap; }
</style>
