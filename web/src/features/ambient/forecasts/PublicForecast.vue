<script setup lang="ts">
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import PublicLinks from '../quality/PublicLinks.vue'
import OfficialOutlook from './OfficialOutlook.vue'
import WarningBanners from './WarningBanners.vue'

/** The warning in force, and the official forecasts. */
const load = useLoad(() => get('/api/public/forecast'))
</script>

<template>
  <PublicLinks />
  <h1 class="gap-around">空气质量预报</h1>
  <LoadState :load="load">
    <template #default="{ data }">
      <WarningBanners :warnings="data.warnings" />
      <p v-if="data.warnings.length === 0" class="calm">当前无重污染天气预警。</p>
      <OfficialOutlook v-for="area in data.official" :key="area.division" :area="area" class="calm" />
      <p v-if="data.official.length === 0" class="card calm">今天暂无预报。</p>
    </template>
  </LoadState>
</template>

<style scoped>
.calm { margin-top: var(--gap-4); }
</style>
