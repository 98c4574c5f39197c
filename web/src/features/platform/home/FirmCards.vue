<script setup lang="ts">
import { get } from '@/api/client'
import { words } from '@/api/words'
import Headline from '@/features/platform/overview/Headline.vue'
import NearLimits from '@/features/platform/overview/NearLimits.vue'
import SideCard from '@/features/platform/workbench/SideCard.vue'
import { useSession } from '@/frame/session'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, shortText, today } from '@/ui/format'
import { duesOf } from './dues'

/** The cards beside an enterprise's to-dos: its outlets, what is missing although no order demands it, the bureau's records, and the rules that apply. */
const session = useSession()
const { data: overview, reload } = useLoad(() => get('/api/overview/today'))
const dues = useLoad(async () => {
  const days = { from: today(-3), to: today(), size: 50 }
  const [gaps, marks, disclosures, plans] = await Promise.all([
    get('/api/transmission/gaps', days), get('/api/marks', days), get('/api/disclosures', { state: 'missing', size: 20 }),
    get('/api/self-monitoring', { state: 'missing', size: 20 }),
  ])
  return duesOf({ gaps: gaps.items, marks: marks.items, disclosures: disclosures.items, plans: plans.items }).map(one => ({
    lead: one.what, about: [one.due && `期限${dayText(one.due)}`, session.together && one.whose, one.about].filter(Boolean).join(' · '), path: one.path,
  }))
})
const known = useLoad(async () => {
  const [sources, orders, cases, ratings] = await Promise.all([
    get('/api/sources', { size: 50 }), get('/api/orders', { size: 1 }), get('/api/my/cases', { size: 1 }), get('/api/credit-ratings', { size: 50 }),
  ])
  const files = sources.items.flatMap(one => [
    { lead: `${one.name}档案`, about: `${one.condition} · 如与实际不符，可在档案中说明`, path: `/sources/${one.id}` },
    ...ratings.items.filter(rating => rating.enterpriseId === one.id).slice(0, 1)
      .map(rating => ({ lead: `${rating.year}年度信用评价`, about: words.CreditLevel[rating.level].word, path: `/credit/${rating.id}` })),
  ])
  return [
    ...files, { lead: `督办 ${orders.total} 件`, path: '/orders' }, { lead: `案件 ${cases.total} 件`, path: '/my-cases' },
    { lead: '超标判定', path: '/verdicts' }, { lead: '报送回执', path: '/receipts' },
  ]
})
const rules = useLoad(async () =>
  (await get('/api/rules/own')).map(one => ({ lead: one.title, about: `${one.document} · ${one.why ?? one.kindWord}`, path: `/rules/${one.digest}` })))
useLive(['verdicts', 'orders'], () => void reload(), 5_000)
useLive(['marks', 'disclosures'], () => void dues.reload())
</script>

<template>
  <SideCard v-if="overview" title="排放情况" :hint="overview.until ? `数据至${shortText(overview.until)}` : ''">
    <Headline :now="overview" as="p" class="says" />
  </SideCard>
  <SideCard title="待补信息" hint="信息披露、自行监测、数据标记" :lines="dues.data.value ?? []" :fault="dues.problem.value?.title" />
  <NearLimits :own="!session.together" class="near" />
  <SideCard title="生态环境部门掌握的本单位情况" :lines="known.data.value ?? []" :fault="known.problem.value?.title" />
  <SideCard title="适用的标准和规则" :lines="rules.data.value ?? []" :fault="rules.problem.value?.title" />
</template>

<style scoped>
.says { padding: 0 14px 12px; font-weight: 600; }
.near { height: 256px; }
</style>
