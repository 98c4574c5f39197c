<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { download, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import DayRange from '@/ui/DayRange.vue'
import LoadState from '@/ui/LoadState.vue'
import { periodNamed, usualDays, usualPeriod } from '@/ui/periods'
import { perform } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { today } from '@/ui/format'
import { daysText } from './figures'
import IntegrityHints from './IntegrityHints.vue'
import SheetParts from './SheetParts.vue'

/** 效能评估 of an area and period, from the current records. The period and the chosen part are stored in the URL. */
const [route, router, divisions, session] = [useRoute(), useRouter(), useDivisions(), useSession()]
const queryParam = (name: string) => (route.query[name] ? String(route.query[name]) : undefined)
const from = ref<string | undefined>(queryParam('from') ?? usualDays().from)
const to = ref<string | undefined>(queryParam('to') ?? today())
const period = ref<string | undefined>(queryParam('period') ?? (queryParam('from') ? undefined : usualPeriod()))
const part = ref(queryParam('part') ?? 'gauges')
watch([from, to, period, part], () => void router.replace({ query: { from: from.value, to: to.value, period: period.value, part: part.value } }))
watch(() => route.query, () => {
  [from.value, to.value, part.value] = [queryParam('from') ?? from.value, queryParam('to') ?? to.value, queryParam('part') ?? part.value]
  if (queryParam('from')) period.value = queryParam('period')
})

const query = computed(() => ({ ...divisions.scope, from: from.value, to: to.value, period: periodNamed(period.value) }))
const load = useLoad(() => get('/api/evaluation', query.value))
watch(query, () => void load.reload())
const importableKeys = ['decisions.count', 'inspections.count']
const isConcludeOpen = ref(false)
</script>

<template>
  <div class="evaluation">
    <header>
      <PageTitle />
      <DayRange v-model:from="from" v-model:to="to" v-model:period="period" />
      <el-button @click="perform(() => download('/api/evaluation/export', query), '已导出')">导出</el-button>
      <el-button v-if="session.may('approveReports') && !divisions.segment" type="primary" :disabled="!load.data.value || load.loading.value"
        @click="isConcludeOpen = true">
        作出评估结论
      </el-button>
    </header>
    <LoadState :load="load">
      <template #default="{ data }">
        <SheetParts v-model:part="part" :sheet="data">
          <IntegrityHints v-if="session.may('keepStaffFiles')" :asked="query" />
          <template v-if="data.gauges.some(one => one.partial && importableKeys.includes(one.head.key))" #incomplete>
            历史处罚、检查和信访，可以{{ session.may('publish') ? '' : '由执法负责人或法制审核人员' }}在<RouterLink v-if="session.may('publish')"
              to="/past">历史数据</RouterLink><template v-else>“历史数据”</template>中导入。
          </template>
        </SheetParts>
        <RequestForm v-model:open="isConcludeOpen" path="/api/evaluations" title="作出评估结论" verb="作出结论"
          :next="`${data.area} ${daysText(data.extent)} 的数据将原样保存，不含保密案件和轨迹`"
          :extra-body="{ division: data.extent.division, from: data.extent.from, to: data.extent.to, period: query.period }"
          @done="answer => router.push(`/evaluations/${(answer as Schemas['ConcludeEvaluationConcluded']).id}`)" />
      </template>
    </LoadState>
  </div>
</template>

<style scoped>
.evaluation { display: flex; flex-direction: column; gap: var(--gap-2); min-width: 0; }
header { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); } h1 { flex: 1; white-space: nowrap; } header .el-button { margin: 0; }
</style>
