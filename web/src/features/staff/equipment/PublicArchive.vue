<script setup lang="ts">
import { useRoute } from 'vue-router'
import { call, get } from '@/api/client'
import { words } from '@/api/words'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { paperDate, plainText } from '@/ui/format'
import ModelGuide from './ModelGuide.vue'

/** The page that opens when a device's label is scanned with any phone. */
const code = String(useRoute().params.code)
// Reloading or navigating back does not count as another scan.
let isScanCounted = performance.getEntriesByType('navigation').some(entry => (entry as PerformanceNavigationTiming).type !== 'navigate')
const load = useLoad(async () => {
  const archive = await get(`/api/public/equipment/${code}`)
  if (!isScanCounted) call('POST', `/api/public/equipment/${code}/scans`).catch(() => undefined)
  isScanCounted = true
  return archive
})
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <article class="card">
        <p class="hint">执法装备档案 {{ data.number }}</p>
        <h1>{{ data.kindName }}</h1>
        <p>{{ plainText(data.modelName) }}</p>
        <p v-if="data.gone" class="standing bad" role="status"><b>该装备已停用</b></p>
        <p v-else class="standing" :class="words.CalibrationStanding[data.calibration].tone" role="status">
          <b>{{ words.CalibrationStanding[data.calibration].word }}</b>
          <template v-if="data.calibratedUntil">检定有效期至{{ paperDate(data.calibratedUntil) }}。</template>
          <template v-if="data.calibration === 'lapsed' || data.calibration === 'missing'">当前测得的数值不能作为证据，请先送检。</template>
        </p>
        <ModelGuide :guide="data.guide" :at="`/api/public/equipment/${code}`" />
      </article>
    </template>
  </LoadState>
</template>

<style scoped>
article { max-width: 600px; margin: 0 auto; font-size: 16px; }
h1 { margin: 4px 0; font-size: 22px; }
.standing { margin: var(--gap-3) 0 0; padding: var(--gap-3); border-radius: var(--radius); background: var(--page); }
.standing b { display: block; font-size: 20px; }
.good { background: var(--accent-soft); color: var(--in-time-text); }
.near { background: #fdf6e3; color: var(--near-text); }
.bad { background: #fbeeec; color: var(--overdue-text); }
</style>
