<script setup lang="ts">
import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { download, get, getAll } from '@/api/client'
import { words } from '@/api/words'
import PageTitle from '@/frame/PageTitle.vue'
import RequestButton from '@/ui/RequestButton.vue'
import LoadState from '@/ui/LoadState.vue'
import { perform } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad, useFollowingLoad } from '@/ui/useLoad'
import { dayText, thisYear } from '@/ui/format'
import CountySheet from './CountySheet.vue'

const [route, router] = [useRoute(), useRouter()]
const year = computed({ get: () => Number(route.query.year) || thisYear(), set: year => void router.replace({ query: { year } }) })
const load = useFollowingLoad(() => get('/api/monitoring-appraisals/sheet', { year: year.value }))
const kept = useLoad(() => getAll('/api/monitoring-appraisals'))
const yearAppraisals = computed(() => kept.data.value?.filter(one => one.year === year.value) ?? [])
useLive('monitoring-appraisals', () => void kept.reload())
useLive(['monitoring-plans', 'blind-rounds', 'station-audits'], () => void load.reload())
const exportSheet = () => perform(() => download('/api/monitoring-appraisals/sheet/export', { year: year.value }))
</script>

<template>
  <section class="card">
    <header class="gap-below">
      <PageTitle />
      <el-select v-model="year" aria-label="年度" class="year">
        <el-option v-for="back in 6" :key="back" :value="thisYear() + 1 - back" :label="`${thisYear() + 1 - back}年`" />
      </el-select>
      <p>
        <span class="hint">以下按当前数据计算，未经审定。</span>
        <RouterLink v-for="one in yearAppraisals" :key="one.id" :to="`/monitoring-appraisals/${one.id}`">
          {{ dayText(one.submittedAt) }} 提交的评分表 <StateTag v-bind="words.YearAppraisalState[one.state]" />
        </RouterLink>
      </p>
      <RequestButton v-if="yearAppraisals.every(one => one.state === 'withdrawn')" path="/api/monitoring-appraisals" word="提交审定" permission="writeReports"
        :initial="() => ({ year })" opens="/monitoring-appraisals" />
      <el-button class="no-print" @click="exportSheet">导出</el-button>
    </header>
    <LoadState :load="load"><template #default="{ data }"><CountySheet :sheet="data" /></template></LoadState>
  </section>
</template>

<style scoped>
header, header p { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2) var(--gap-3); }
header p { flex: 1 1 240px; }
.year { width: 110px; }
</style>
