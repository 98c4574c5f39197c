<script setup lang="ts">
import { computed } from 'vue'
import { dayText, plainText } from '@/ui/format'
import type { OpenVisit, Progress, Shown } from './progress'

/** The visits that each pair still has to make on the next working days. Each cell opens its tasks. */
const props = defineProps<{ progress: Progress }>()
const emit = defineEmits<{ show: [shown: Shown] }>()

const days = computed(() => props.progress.workdays.slice(0, 6))
const blockedIds = computed(() => new Set(props.progress.causes.flatMap(cause => cause.taskIds)))
const crews = computed(() => {
  const visitsByCrew = new Map<string, OpenVisit[]>()
  for (const one of props.progress.tasks.filter(task => !task.feedbackAt)) {
    const name = one.state === 'remote' ? '非现场检查' : plainText([...one.crew].sort().join('、')) || '未抽到人员'
    visitsByCrew.set(name, [...visitsByCrew.get(name) ?? [], one])
  }
  return [...visitsByCrew].map(([name, visits]) => ({ name, visits, stuck: visits.filter(one => blockedIds.value.has(one.id)) }))
    .sort((a, b) => b.stuck.length - a.stuck.length || b.visits.length - a.visits.length)
})
const visitsOn = (visits: OpenVisit[], day: string) => visits.filter(one => one.visitOn === day && !blockedIds.value.has(one.id))
</script>

<template>
  <div class="scroll">
    <table v-if="crews.length" class="crews">
      <thead><tr>
        <th class="name">执法人员</th><th>剩余</th>
        <th v-for="day in days" :key="day" :title="dayText(day)">{{ day === progress.today ? '今天' : Number(day.slice(8)) }}</th><th>未排期</th>
      </tr></thead>
      <tbody><tr v-for="{ name, visits, stuck } in crews" :key="name">
        <td class="name">{{ name }}</td>
        <td><button type="button" @click="emit('show', { title: name, visits })"><b>{{ visits.length }}</b></button></td>
        <td v-for="day in days" :key="day">
          <button v-if="visitsOn(visits, day).length" type="button" class="cell full" :aria-label="`${name}${dayText(day)} ${visitsOn(visits, day).length} 家`"
            @click="emit('show', { title: `${name}，${dayText(day)}`, visits: visitsOn(visits, day) })">{{ visitsOn(visits, day).length }}</button>
          <span v-else class="cell" />
        </td>
        <td>
          <button v-if="stuck.length" type="button" class="bad" @click="emit('show', { title: `${name}，未排期`, visits: stuck })">{{ stuck.length }}</button>
          <span v-else class="hint">–</span>
        </td>
      </tr></tbody>
    </table>
    <p v-else class="hint none">各组均已完成检查。</p>
  </div>
</template>

<style scoped>
.scroll { flex: 1; max-height: 268px; overflow-y: auto; }
.crews { width: 100%; font-size: var(--text-table); }
th { position: sticky; top: 0; background: var(--page); color: var(--ink-2); font-size: 12px; font-weight: 400; }
th, td { padding: 4px 2px; border-bottom: 1px solid var(--line); text-align: center; white-space: nowrap; } th { padding: 6px 2px; }
th:last-child, td:last-child { padding-right: var(--gap-3); }
.name { width: 100%; padding-left: var(--gap-4); text-align: left; }
button { padding: 0 4px; border: 0; background: none; color: inherit; font: inherit; cursor: pointer; }
.cell { display: block; width: 32px; height: 20px; border-radius: 3px; background: var(--page); font-size: 12px; } .cell.full { background: #d2e2de; }
.bad { color: var(--overdue-text); font-weight: 600; } .none { padding: var(--gap-6) var(--gap-4); border-top: 1px solid var(--line); }
</style>
