<script setup lang="ts">
import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { download, get } from '@/api/client'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import LoadState from '@/ui/LoadState.vue'
import { perform } from '@/ui/feedback'
import EmptyState from '@/ui/EmptyState.vue'
import { useLive } from '@/ui/useLive'
import { useFollowingLoad } from '@/ui/useLoad'
import { shortText, thisYear } from '@/ui/format'
import IndicatorCard from './IndicatorCard.vue'

/** 规划指标: the indicators of the current plan and of the previous plan, each compared with its target. */
const [route, router, divisions] = [useRoute(), useRouter(), useDivisions()]
const years = Array.from({ length: 6 }, (_, back) => Number(thisYear()) - back)
const year = computed({
  get: () => Number(route.query.year ?? years[0]),
  set: chosen => void router.replace({ query: { year: chosen } }),
})
const query = computed(() => ({ ...divisions.scope, year: year.value }))
const load = useFollowingLoad(() => get('/api/indicators', query.value))
useLive('rules', () => void load.reload())
const isMet = ({ standing }: { standing: string }) => standing === 'met' || standing === 'atRisk'
</script>

<template>
  <div class="indicators">
    <header>
      <PageTitle />
      <el-select v-model="year" aria-label="年度" class="year no-print">
        <el-option v-for="one in years" :key="one" :value="one" :label="`${one}年`" />
      </el-select>
      <span v-if="load.data.value" class="hint">统计于 {{ shortText(load.data.value.asOf) }}</span>
      <el-button class="no-print" @click="perform(() => download('/api/indicators/export', query), '已导出')">导出</el-button>
    </header>
    <LoadState :load="load">
      <template #default="{ data }">
        <EmptyState v-if="!data.plans.length" kind="empty" title="本单位暂无规划指标" detail="如本地的规划有指标，可通过表格导入，经另一人核对后在此统计。">
          <el-button @click="router.push('/local-rules')">打开本地规则</el-button>
        </EmptyState>
        <section v-for="plan in data.plans" :key="plan.sha256">
          <h2 class="subheading">
            {{ plan.title }}
            <small>{{ plan.indicators.length }} 项中已达标 {{ plan.indicators.filter(isMet).length }} 项；目标取自{{ plan.document }}</small>
          </h2>
          <div class="cards"><IndicatorCard v-for="one in plan.indicators" :key="one.code" :reading="one" /></div>
        </section>
      </template>
    </LoadState>
  </div>
</template>

<style scoped>
header { display: flex; align-items: center; gap: var(--gap-3); }
header .el-button { margin-left: auto; }
.year { width: 110px; }
h2 small { margin-left: var(--gap-2); color: var(--ink-3); font-size: 13px; font-weight: 400; }
.cards { display: grid; grid-template-columns: repeat(auto-fill, minmax(270px, 1fr)); gap: var(--gap-3); }
</style>
