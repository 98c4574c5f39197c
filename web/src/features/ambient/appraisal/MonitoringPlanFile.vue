<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute } from 'vue-router'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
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

const blankLine = () => ({ siteId: '', pace: 'monthly' as Schemas['MonitoringPace'], factors: [] as string[], firstMonth: 1, lastMonth: 12 })
const [line, isDialogOpen] = [ref(blankLine()), ref(false)]
const factors = computed(() => data.value?.sites.find(site => site.id === line.value.siteId)?.factors ?? [])
const version = () => data.value?.version ?? 0
function openDialog() { [line.value, isDialogOpen.value] = [blankLine(), true] }
const save = () => call('POST', `/api/monitoring-plans/${id}/plan-site`, { version: version(), ...line.value })
async function drop({ siteId, pace }: Schemas['MonitoringTask']) {
  await perform(() => call('POST', `/api/monitoring-plans/${id}/drop-site`, { version: version(), siteId, pace }), '已移除')
  await reloadAll()
}
</script>

<template>
  <WorkflowPage ref="page" v-slot="{ thing }" :path="`/api/monitoring-plans/${id}`" topic="monitoring-plans" :title="it => `${it.county}${it.year}年监测方案`"
    :state="it => words.MonitoringPlanState[it.state]" :beside="['dropSite']" :looks="{ planSite: { primary: true }, approve: { primary: true } }"
    :facts="it => [['手工点位', `${it.manual} 个`], ['自动点位', `${it.automatic} 个`]]" @act="openDialog">
    <h3>完成情况</h3>
    <p class="hint">一个项目在一个周期里有值算一项次；没有结束的周期不计入。按季度、半年、全年的，记在周期的最后一个月。</p>
    <LoadState v-slot="{ data: { lines, sites } }" :load="load">
      <PlanMonths :lines="lines" :editable="thing.state === 'draft' && session.may('writeReports')" @drop="drop" />
      <p v-if="unplannedSites.length" class="unplanned">没有列入方案的点位：{{ unplannedSites.map(site => site.name).join('、') }}</p>
      <p v-else-if="!sites.length" class="unplanned">这个区县尚未登记点位，请先登记。</p>
    </LoadState>
  </WorkflowPage>
  <ActionDialog v-model="line" v-model:open="isDialogOpen" title="添加点位" verb="添加" next="同一点位、同一频次的，替换原有的一行。" :save="save" @done="reloadAll">
    <FormField v-slot="{ id: field }" field="siteId" label="点位" required>
      <el-select :id="field" v-model="line.siteId" filterable placeholder="请选择" @change="line.factors = []">
        <el-option v-for="site in data?.sites" :key="site.id" :value="site.id" :label="site.name" />
      </el-select>
    </FormField>
    <FormField v-slot="{ id: field }" field="pace" label="频次" required>
      <el-select :id="field" v-model="line.pace">
        <el-option v-for="({ word }, key) in words.MonitoringPace" :key="key" :value="key" :label="word" />
      </el-select>
    </FormField>
    <FormField v-slot="{ id: field }" field="factors" label="项目" required :hint="factors.length ? undefined : '请先选择点位。'">
      <el-checkbox-group :id="field" v-model="line.factors" aria-label="项目">
        <el-checkbox v-for="factor in factors" :key="factor.code" :value="factor.code">{{ factor.name }}</el-checkbox>
      </el-checkbox-group>
    </FormField>
    <FormField v-for="[key, label] in ([['firstMonth', '开始月份'], ['lastMonth', '结束月份']] as const)" :key="key" v-slot="{ id: field }" :field="key"
      :label="label" required>
      <el-select :id="field" v-model="line[key]"><el-option v-for="month in 12" :key="month" :value="month" :label="`${month}月`" /></el-select>
    </FormField>
  </ActionDialog>
</template>

<style scoped>
h3 { margin: var(--gap-4) 0 var(--gap-1); } h3 + p { margin-bottom: var(--gap-2); }
.unplanned { padding: var(--gap-2) var(--gap-3); border-radius: var(--radius); background: #fdf6e3; color: var(--near-text); }
</style>
