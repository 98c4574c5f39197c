<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import LoadState from '@/ui/LoadState.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText } from '@/ui/format'
import StepList from './StepList.vue'

/** 文书送达: the papers that await service, from the same list as on the phone, and the cases that cannot go on until one is served. */
const serves = useSession().may('serveDocuments')
const load = useLoad(() => get('/api/field/papers'), serves)
useLive(['turns', 'cases'], () => { if (serves) void load.reload() }, 5_000)
const groups = computed(() => [true, false].map(mine => ({
  title: mine ? '我的待送达文书' : '同事的待送达文书', papers: load.data.value?.papers.filter(paper => paper.owner.mine === mine) ?? [],
})).filter(group => group.papers.length > 0))
const ownerPages: Record<string, string> = { 'case': '/cases', 'spot-penalty': '/spot-penalties', 'task': '/tasks', 'site-order': '/site-orders' }
</script>

<template>
  <div class="service">
    <StepList :parts="[{ step: '送达', title: '等待送达的案件' }]" own-title="待您送达的案件" empty="下一步为送达告知书或决定书的案件在此列出。"
      :has-more="groups.length > 0" />
    <LoadState v-if="serves" :load="load">
      <section v-for="group in groups" :key="group.title" class="card" :aria-label="group.title">
        <h2>{{ group.title }} {{ group.papers.length }} 份</h2>
        <ul>
          <li v-for="paper in group.papers" :key="paper.id">
            <RouterLink :to="`${ownerPages[paper.owner.type]}/${paper.owner.id}`">{{ plainText(paper.owner.party) }}</RouterLink>
            <span>{{ paper.title }} {{ paper.number }}</span><span class="hint">{{ dayText(paper.printedOn) }}制作</span>
          </li>
        </ul>
      </section>
    </LoadState>
  </div>
</template>

<style scoped>
.card { margin-top: var(--gap-4); } h2 { font-size: 15px; }
ul { margin: var(--gap-2) 0 0; padding: 0; list-style: none; }
li { display: grid; grid-template-columns: minmax(0, 2fr) minmax(0, 3fr) auto; gap: var(--gap-3); padding: 8px 0; border-top: 1px solid var(--line); }
</style>
