<script setup lang="ts">
import { computed } from 'vue'
import BulkButton from '@/ui/bulk/BulkButton.vue'
import { picked, stages, tasksOf, type Progress } from './progress'

/** The stages of each county's visits, with the county furthest behind first. Each part of a bar opens its tasks. */
const props = defineProps<{ id: string, progress: Progress }>()
const emit = defineEmits<{ done: [] }>()
const rows = computed(() => props.progress.counties.map(one => ({ ...one, lead: one.tally.done - one.tally.expected })).sort((a, b) => a.lead - b.lead))
const dueTasks = (county: string) => props.progress.tasks.filter(one => one.county === county && !one.feedbackAt && (one.visitOn ?? '') <= props.progress.today)
// The city's own row contains the objects that belong to no county.
const divisionQuery = (division: string): Record<string, string> => (division.endsWith('00') ? { division, ownLevel: 'true' } : { division })
</script>

<template>
  <table class="counties ruled">
    <thead><tr>
      <th>区县</th>
      <th class="wide"><span v-for="stage in stages" :key="stage.key" class="key"><i :class="stage.key" />{{ stage.word }}</span></th>
      <th class="number">已查 / 抽中</th><th class="number">比计划</th><th><span class="unseen">催办</span></th>
    </tr></thead>
    <tbody><tr v-for="{ division, name, tally, lead } in rows" :key="division">
      <td>{{ name }}</td>
      <td class="wide"><div class="bar">
        <template v-for="stage in stages" :key="stage.key">
          <RouterLink v-if="tally[stage.key]" :class="stage.key" :style="{ flexGrow: tally[stage.key] }"
            :to="tasksOf(id, { ...divisionQuery(division), state: stage.state })"
            :aria-label="`${name}${stage.word} ${tally[stage.key]} 家`">{{ tally[stage.key] }}</RouterLink>
        </template>
        <i class="mark" :style="{ left: `${tally.expected / tally.total * 100}%` }" />
      </div></td>
      <td class="number"><RouterLink :to="tasksOf(id, divisionQuery(division))" class="plain"><b>{{ tally.done }}</b> / {{ tally.total }}</RouterLink></td>
      <td class="number" :class="lead < -tally.total / 5 && lead < -1 ? 'bad' : lead < -1 ? 'near' : 'hint'">
        {{ lead < 0 ? `慢 ${-lead}` : lead ? `快 ${lead}` : '持平' }}
      </td>
      <td>
        <BulkButton v-if="lead < -1 && dueTasks(name).length" :things="picked(dueTasks(name))" act="urge" word="催办" link type="primary" @done="emit('done')" />
      </td>
    </tr></tbody>
  </table>
</template>

<style scoped>
th { background: var(--page); }
th, td { white-space: nowrap; }
th:last-child, td:last-child { padding-right: var(--gap-4); }
.wide { width: 100%; } .plain { color: inherit; } .unseen { opacity: 0; }
.key { margin-right: 10px; } .key i { display: inline-block; width: 10px; height: 10px; margin-right: 4px; border-radius: 2px; vertical-align: -1px; }
.bar { position: relative; display: flex; height: 19px; }
.bar a { flex-basis: 0; min-width: 16px; margin-right: 1px; color: var(--ink); font-size: 12px; line-height: 19px; text-align: center; }
.bar a.closed, .bar a.toDispatch { color: #fff; }
.mark { position: absolute; top: -6px; bottom: -6px; border-left: 1px dashed var(--ink); pointer-events: none; }
.closed { background: var(--accent); } .toReview { background: #8fbcae; } .visiting { background: #a9c7ea; }
.toVisit { background: var(--line); } .toDispatch { background: var(--overdue); }
td.bad { color: var(--overdue-text); font-weight: 600; } td.near { color: var(--near-text); font-weight: 600; }
</style>
