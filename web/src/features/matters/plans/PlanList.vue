<script setup lang="ts">
import { get } from '@/api/client'
import RequestButton from '@/ui/RequestButton.vue'
import ListPage from '@/ui/ListPage.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { thisYear, today } from '@/ui/format'
import PlanChart from './PlanChart.vue'
import { byQuarter, situation } from './progress'

// 年度现场检查计划. The next year's is drafted in the last quarter.
const defaultValues = () => ({ year: today() < `${thisYear()}-10-01` ? thisYear() : thisYear() + 1 })

const planLoad = useLoad(async () => {
  const plan = (await get('/api/year-plans', { state: 'approved' })).items.find(one => one.year === thisYear())
  return plan ? { plan, made: await get(`/api/year-plans/${plan.id}/progress`) } : null
})
const currentPlan = planLoad.data
useLive(['tasks', 'year-plans'], () => void planLoad.reload(), 5000)
</script>

<template>
  <ListPage name="year-plans" path="/api/year-plans" opens-at="all" :row-path="row => `/year-plans/${row.id}`"
    :looks="{ year: { kind: 'text', text: row => `${row.year} 年` } }" :empty="{ title: '暂无检查计划', detail: '按在产企业和抽查比例计算各区县每季度应检查家数，调整后由局领导批准，检查进展自动对照。' }">
    <template #actions="{ reload }">
      <RequestButton path="/api/year-plans" word="编制计划" next="按企业档案和抽查比例生成初稿。" permission="dispatchTasks" :initial="defaultValues" @done="reload" />
    </template>
    <template v-if="currentPlan" #above>
      <section class="current">
        <h2 class="gap-below">
          今年{{ situation(currentPlan.plan.lines, currentPlan.made) }}
          <RouterLink class="beside-heading" :to="`/year-plans/${currentPlan.plan.id}`">查看各区县和行业 ›</RouterLink>
        </h2>
        <PlanChart :quarters="byQuarter(currentPlan.plan.lines, currentPlan.made)" />
      </section>
    </template>
  </ListPage>
</template>

<style scoped>
.current { padding: var(--gap-3) var(--gap-4); }
</style>
