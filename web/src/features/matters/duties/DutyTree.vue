<script setup lang="ts">
import { getAll } from '@/api/client'
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText, today } from '@/ui/format'

type Item = RowOf<'/api/duties'>

/** Each duty list grouped by goal, with the progress of each task and the lead units that are late. */
const load = useLoad(async () => (await getAll('/api/duties', { sort: 'place' })).filter(one => one.state !== 'dropped'))
useLive('duties', () => void load.reload())
const groupItems = (items: readonly Item[], key: 'list' | 'goal' | 'lead') =>
  [...new Set(items.map(one => one[key]))].map(name => [name, items.filter(one => one[key] === name)] as const)
const isLate = (one: Item) => one.state === 'running' && (one.milestones.find(step => !step.doneOn)?.dueOn ?? one.dueOn) < today()
</script>

<template>
  <h1 class="only-read">责任清单进展</h1>
  <LoadState :load="load">
    <template #default="{ data }">
      <EmptyState v-if="!data.length" kind="empty" title="暂无责任清单" detail="在“交办与专项 › 责任清单”中建立。" />
      <section v-for="[list, items] in groupItems(data, 'list')" :key="list" class="card">
        <h2>{{ plainText(list) }} <span class="hint">已完成 {{ items.filter(one => one.state === 'done').length }}/{{ items.length }}</span></h2>
        <p v-if="items.some(isLate)" class="fault">
          逾期：{{ groupItems(items.filter(isLate), 'lead').map(([lead, some]) => `${plainText(lead)} ${some.length} 项`).join('，') }}
        </p>
        <template v-for="[goal, some] in groupItems(items, 'goal')" :key="goal">
          <h3 v-if="goal" class="subheading">{{ plainText(goal) }}</h3>
          <ul><li v-for="one in some" :key="one.id">
            <RouterLink :to="`/duties/${one.id}`">{{ plainText(one.task) }}</RouterLink>
            <span class="hint">{{ plainText(one.lead) }}牵头{{ one.support ? `，${plainText(one.support)}配合` : '' }}</span>
            <span><span class="bar" aria-hidden="true"><i :style="{ width: `${one.percent}%` }" /></span>{{ one.percent }}%</span>
            <span><StateTag v-if="isLate(one)" word="逾期" tone="bad" /><StateTag v-else v-bind="words.DutyState[one.state]" /></span>
          </li></ul>
        </template>
      </section>
    </template>
  </LoadState>
</template>

<style scoped>
section + section { margin-top: var(--gap-4); }
ul { margin: var(--gap-2) 0 0; padding: 0 0 0 var(--gap-4); border-left: 2px solid var(--line); list-style: none; }
li { display: grid; grid-template-columns: minmax(0, 1fr) minmax(0, 1.2fr) 130px 80px; gap: var(--gap-3); align-items: center; padding: 5px 0; }
.bar { display: inline-block; width: 80px; height: 6px; margin-right: 6px; border-radius: 3px; background: var(--line); overflow: hidden; }
.bar i { display: block; height: 100%; background: var(--accent); }
@media (max-width: 700px) { li { grid-template-columns: minmax(0, 1fr) minmax(0, 1fr); gap: 4px; } }
</style>
