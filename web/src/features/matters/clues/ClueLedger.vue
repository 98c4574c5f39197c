<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import ListLead from '@/ui/list/ListLead.vue'
import DayRange from '@/ui/DayRange.vue'
import LoadState from '@/ui/LoadState.vue'
import { usualDays } from '@/ui/periods'
import { useFollowingLoad } from '@/ui/useLoad'
import { today } from '@/ui/format'

/** The yield of each source of clues: how many were confirmed, unfounded or still open, and how many visits they cost. */
const divisions = useDivisions()
const from = ref<string | undefined>(usualDays().from)
const to = ref<string | undefined>(today())
const load = useFollowingLoad(() => get('/api/clues/ledger', { from: from.value, to: to.value, division: divisions.scope.division }))
const maxClues = computed(() => Math.max(1, ...load.data.value?.map(row => row.clues) ?? []))
const sum = (key: 'clues' | 'found' | 'open') => load.data.value!.reduce((all, row) => all + row[key], 0)
const parts = [['found', '查实'], ['none', '查无'], ['open', '在查'], ['aside', '排除或移送']] as const
</script>

<template>
  <div class="card page">
    <header class="in-row-wide"><PageTitle /><DayRange v-model:from="from" v-model:to="to" /></header>
    <LoadState :load="load">
      <template #default="{ data }">
        <p v-if="!data.length" class="hint">该时段未登记线索。在<RouterLink to="/clues">线索核查</RouterLink>登记并核查后，在此按来源统计查实数量。</p>
        <template v-else>
          <ListLead class="bare" :says="`该时段登记线索 ${sum('clues')} 件，查实 ${sum('found')} 件，在查 ${sum('open')} 件。`">
            <RouterLink v-if="sum('open')" to="/clues">办理在查的线索 ›</RouterLink>
          </ListLead>
          <p class="legend"><span v-for="[key, word] in parts" :key="key"><i :class="key" />{{ word }}</span></p>
          <table class="ruled">
            <thead><tr><th>来源</th><th class="wide">线索</th><th>件数</th><th>查实率</th><th>到现场</th><th>每查实一件的检查次数</th></tr></thead>
            <tbody><tr v-for="row in data" :key="row.name">
              <td>{{ row.name }}</td>
              <td><span class="bar" role="img" :aria-label="parts.map(([key, word]) => `${word} ${row[key]} 件`).join('，')"
                :style="{ width: `${row.clues / maxClues * 100}%` }">
                <i v-for="[key] in parts" :key="key" :class="key" :style="{ flexGrow: row[key] }" /></span></td>
              <td>{{ row.clues }}</td>
              <td>{{ row.found + row.none ? `${Math.round(row.found / (row.found + row.none) * 100)}%` : '未知' }}</td>
              <td>{{ row.visits }} 次</td>
              <td>{{ row.found ? `${(row.visits / row.found).toFixed(1)} 次` : row.visits ? '未查实' : '未到场' }}</td>
            </tr></tbody>
          </table>
        </template>
      </template>
    </LoadState>
  </div>
</template>

<style scoped>
.page { padding: var(--gap-4); }
.legend { display: flex; gap: var(--gap-4); margin: var(--gap-3) 0; color: var(--ink-2); }
.legend i { display: inline-block; width: 12px; height: 12px; margin-right: 6px; border-radius: 2px; vertical-align: -1px; }
th, td { white-space: nowrap; }
.wide { width: 40%; } .bar { display: flex; height: 14px; border-radius: 2px; overflow: hidden; }
.found { background: var(--overdue); } .none { background: var(--paused); } .open { background: var(--alarm-blue); } .aside { background: var(--line); }
</style>
