<script setup lang="ts">
import { watch } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import { useDivisions } from '@/frame/divisions'
import { tabsOf, type StateTab } from '@/ui/list/columns'
import ListPage from '@/ui/ListPage.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import MeanBars from './MeanBars.vue'
import { clockText } from './pins'

const states: StateTab[] = [...tabsOf(words.SceneRunState), { key: 'counted', word: '计入成绩', across: true }]
const filterLabels = { person: '按学员筛选', base: '按基地筛选', scene: '按场景筛选' }
const divisions = useDivisions()
const { data: ownFile } = useLoad(() => get('/api/staff-files/mine'))
const { data: means, reload } = useLoad(() => get('/api/scene-runs/scores', { division: divisions.scope.division }))
useLive('scene-runs', () => void reload())
watch(() => divisions.scope.division, () => void reload())
</script>

<template>
  <ListPage name="scene-runs" path="/api/scene-runs" :states="states" search-for="学员、单位、场景、基地"
    :looks="{ seconds: { label: '用时', kind: 'text', text: row => (row.seconds === null ? null : clockText(row.seconds)) } }"
    :empty="{ title: '暂无实训成绩', detail: '在“模拟实训”中完成场景后，成绩在此显示。', from: '/scenes' }">
    <template #filters="{ filter }">
      <template v-for="(word, key) in filterLabels" :key="key"><el-tag v-if="filter[key]" closable
        @close="filter[key] = undefined">{{ word }}</el-tag></template>
    </template>
    <template #above>
      <div v-if="means?.people.length" class="means">
        <MeanBars title="学员平均分" :means="means.people" none="" />
        <MeanBars title="基地平均分" :means="means.bases" none="暂无在基地完成的实训。" />
        <MeanBars title="场景平均分" :means="means.scenes" none="" />
      </div>
    </template>
    <template #cell-title="{ row }">
      <RouterLink v-if="row.personId === ownFile?.personId" :to="`/scene-runs/${row.id}`">{{ plainText(row.title) }}</RouterLink>
      <template v-else>{{ plainText(row.title) }}</template>
    </template>
  </ListPage>
</template>

<style scoped>
.means { display: flex; flex: none; flex-wrap: wrap; gap: var(--gap-3) var(--gap-6); padding: var(--gap-3) var(--gap-4); }
</style>
