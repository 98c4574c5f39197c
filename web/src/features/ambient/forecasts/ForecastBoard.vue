<script setup lang="ts">
import { get } from '@/api/client'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import { rowsOf } from '@/ui/divisionRows'
import LoadState from '@/ui/LoadState.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import ProposeEpisode from '../episodes/ProposeEpisode.vue'
import EnterOfficial from './EnterOfficial.vue'
import OfficialOutlook from './OfficialOutlook.vue'

/** The official forecasts in force. */
const outlook = useLoad(() => get('/api/forecasts/outlook'))
useLive('official-forecasts', () => void outlook.reload())
const modelForecasts = useLoad(() => get('/api/forecasts', { size: 1 }))
const episodes = useLoad(() => get('/api/episodes', { state: 'unfinished' }))
const episodeOf = (division: string) => episodes.data.value?.items.find(one => one.division === division)
const divisions = useDivisions()
const isOwn = (code: string) => rowsOf(divisions.tree, []).some(one => one.code === code)
</script>

<template>
  <div class="board in-column">
    <header class="in-row-wide"><PageTitle /><div><EnterOfficial @done="outlook.reload()" /></div></header>
    <LoadState v-slot="{ data }" :load="outlook">
      <p v-if="data.length === 0" class="card">暂无正式预报。录入或导入省级下发或会商得出的预报后，公众页面、驾驶舱和预警建议均以此为准。</p>
      <OfficialOutlook v-for="area in data" :key="area.division" :area="area" linked>
        <RouterLink v-if="area.level && episodeOf(area.division)" :to="`/episodes/${episodeOf(area.division)?.id}`">已提请或启动预警 ›</RouterLink>
        <ProposeEpisode v-else-if="area.level && isOwn(area.division)" :level="area.level" :division="area.division" />
      </OfficialOutlook>
    </LoadState>
    <p v-if="modelForecasts.data.value?.total" class="hint">系统此前自动生成的预报，可在<RouterLink to="/forecasts">历史模型预报</RouterLink>中查看。</p>
  </div>
</template>

<style scoped>
h1 { flex: 1; }
</style>
