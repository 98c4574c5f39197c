<script setup lang="ts">
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { useDivisions } from '@/frame/divisions'
import ListPage from '@/ui/ListPage.vue'
import { tabsOf, type StateTab } from '@/ui/list/columns'
import { useLive } from '@/ui/useLive'
import { useFollowingLoad } from '@/ui/useLoad'
import BarRows from '../quality/BarRows.vue'

const states: StateTab[] = [...tabsOf(words.OversightFindingState), { key: 'upheld', word: '已认定', across: true }, { key: 'late', word: '逾期', across: true }]

const divisions = useDivisions()
const spread = useFollowingLoad(() => get('/api/oversight-findings/spread', { division: divisions.scope.division }))
useLive('oversight-findings', () => void spread.reload())
const heads = ['已认定', '已销号', '逾期']
const barsOf = (shares: readonly Schemas['ListFindingsShare'][]) =>
  shares.map(({ name, upheld, accepted, late }) => ({ name, value: accepted.value, behind: upheld.value, figures: [upheld, accepted, late] }))
</script>

<template>
  <ListPage name="oversight-findings" path="/api/oversight-findings" :states="states" search-for="问题、编号、单位、责任人"
    :row-path="row => `/oversight-findings/${row.id}`" :empty="{ title: '暂无稽查问题', detail: '稽查组记录的问题在此列出；稽查意见书签发后，由被稽查单位整改。', from: '/oversights' }">
    <template #above>
      <div v-if="spread.data.value?.byFault.length" class="spread">
        <section><h2>按类别 <span class="hint">深色为已销号</span></h2><BarRows label="按类别" :heads="heads" :bars="barsOf(spread.data.value.byFault)" /></section>
        <section><h2>按单位</h2><BarRows label="按单位" :heads="heads" :bars="barsOf(spread.data.value.byAgency)" /></section>
      </div>
    </template>
  </ListPage>
</template>

<style scoped>
.spread {
  display: grid; flex: none; grid-template-columns: repeat(auto-fit, minmax(min(320px, 100%), 1fr)); gap: var(--gap-2) 40px;
  max-height: 30vh; padding: var(--gap-3) var(--gap-4); overflow: auto;
}
h2 { font-size: 14px; } h2 .hint { margin-left: var(--gap-2); font-weight: 400; }
</style>
