<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute } from 'vue-router'
import { call, get, post } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import { choicesFrom, type FormOptions } from '@/ui/formOptions'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import LoadState from '@/ui/LoadState.vue'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import PlanMonths from './PlanMonths.vue'

const id = String(useRoute().params.id)
const session = useSession()
const page = ref<{ reload: () => Promise<void> }>()
const load = useLoad(() => get(`/api/monitoring-plans/${id}/completion`))
const { data, reload } = load
useLive('monitoring-plans', () => void reload())
const reloadAll = () => Promise.all([reload(), page.value?.reload()])
const unplannedSites = computed(() => data.value?.sites.filter(site => !data.value?.lines.some(({ line }) => line.siteId === site.id)) ?? [])

const months = { choices: Object.fromEntries(Array.from({ length: 12 }, (_, at) => [at + 1, `${at + 1}月`])) }
const siteForm: Partial<FormOptions> & { verb: string } = {
  verb: '添加', next: '同一点位、同一频次的记录将替换原记录。', initial: { pace: 'monthly', firstMonth: '1', lastMonth: '12' },
  overrides: ({ siteId }) => ({
    siteId: { choices: choicesFrom(data.value?.sites), onChange: filled => { filled.factors = [] } },
    factors: { kind: 'checkboxes', choices: choicesFrom(data.value?.sites.find(site => site.id === siteId)?.factors), hint: siteId ? '' : '请先选择点位。' },
    firstMonth: months,
    lastMonth: months,
  }),
  more: ({ firstMonth, lastMonth }) => ({ firstMonth: Number(firstMonth), lastMonth: Number(lastMonth) }),
  send: body => post(`/api/monitoring-plans/${id}/plan-site`, body).then(reload),
}
async function drop({ siteId, pace }: Schemas['MonitoringTask']) {
  await perform(() => call('POST', `/api/monitoring-plans/${id}/drop-site`, { version: data.value?.version ?? 0, siteId, pace }), '已移除')
  await reloadAll()
}
</script>

<template>
  <WorkflowPage ref="page" v-slot="{ thing }" :path="`/api/monitoring-plans/${id}`" topic="monitoring-plans" :title="it => `${it.county}${it.year}年监测方案`"
    :state="it => words.MonitoringPlanState[it.state]" :beside="['dropSite']" :looks="{ planSite: { primary: true } }"
    :facts="it => [['手工点位', `${it.manual} 个`], ['自动点位', `${it.automatic} 个`]]" :form="() => siteForm">
    <h3 class="subheading">完成情况</h3>
    <p class="hint">一个项目在一个周期中有值计为一项次；未结束的周期不计入。按季度、半年、全年监测的项目记入周期的最后一个月。</p>
    <LoadState v-slot="{ data: { lines, sites } }" :load="load">
      <PlanMonths :lines="lines" :editable="thing.state === 'draft' && session.may('writeReports')" @drop="drop" />
      <p v-if="unplannedSites.length" class="box-caution caution">未列入方案的点位：{{ unplannedSites.map(site => site.name).join('、') }}</p>
      <p v-else-if="!sites.length" class="box-caution caution">该区县尚未登记点位，请先登记。</p>
    </LoadState>
  </WorkflowPage>
</template>

<style scoped>
h3 + p { margin-bottom: var(--gap-2); }
</style>
