<script setup lang="ts">
import { computed } from 'vue'
import { words } from '@/api/words'
import { useDivisions } from '@/frame/divisions'
import { shortRegion } from '@/ui/map/regions'
import StateSquare from './StateSquare.vue'
import type { LatestRow, Medium } from './latest'

/** Shows every outlet as one square, by county, with waste gas above waste water and the most severe first. The table below gives the same information as
 * text. */
const props = defineProps<{ rows: readonly LatestRow[], shown: (row: LatestRow) => boolean }>()
const emit = defineEmits<{ pick: [row: LatestRow] }>()
const divisions = useDivisions()

const media: { key: Medium, word: string }[] = [{ key: 'air', word: '气' }, { key: 'water', word: '水' }]
const counties = computed(() => {
  const rowsByCounty = new Map<string, LatestRow[]>()
  for (const row of props.rows) rowsByCounty.set(row.division.slice(0, 6), [...rowsByCounty.get(row.division.slice(0, 6)) ?? [], row])
  return [...rowsByCounty].sort(([one], [other]) => one.localeCompare(other)).map(([code, rows]) => ({
    code, name: shortRegion(divisions.nameOf(code) ?? ''), rows,
  }))
})
const describeRow = (row: LatestRow) => `${row.enterpriseName} ${row.name}：${words.LatestState[row.state].word}`

function onClick(event: MouseEvent) {
  const id = (event.target as HTMLElement).dataset.id
  const row = props.rows.find(one => one.id === id)
  if (row) emit('pick', row)
}
</script>

<template>
  <div class="strip" aria-hidden="true" @click="onClick">
    <div class="media"><i /><span v-for="medium in media" :key="medium.key">{{ medium.word }}</span></div>
    <div v-for="county in counties" :key="county.code" class="county grow">
      <i>{{ county.name }}</i>
      <div v-for="medium in media" :key="medium.key" class="squares">
        <StateSquare v-for="row in county.rows.filter(one => one.medium === medium.key)" :key="row.id" :state="row.state" :class="{ pale: !shown(row) }"
          :data-id="row.id" :title="describeRow(row)" />
      </div>
    </div>
  </div>
</template>

<style scoped>
.strip { display: flex; gap: 6px 14px; font-size: 12px; color: var(--ink-2); }
.county, .media { display: flex; flex-direction: column; gap: 3px; }
.media span { min-height: 22px; line-height: 12px; }
i { height: 16px; font-style: normal; line-height: 16px; white-space: nowrap; }
.squares { display: flex; flex-wrap: wrap; gap: 2px; align-content: flex-start; min-height: 22px; }
[data-id] { cursor: pointer; }
[data-id]:hover { outline: 2px solid var(--ink); }
.pale { opacity: .3; }
</style>
