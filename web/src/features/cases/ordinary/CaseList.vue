<script setup lang="ts">
import { computed, ref } from 'vue'
import { get, getAll } from '@/api/client'
import { useDivisions } from '@/frame/divisions'
import { useSession } from '@/frame/session'
import { fieldsOf, overrideFields } from '@/ui/formOptions'
import ListPage from '@/ui/ListPage.vue'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import Money from '@/ui/Money.vue'
import RequestForm from '@/ui/RequestForm.vue'
import { tabsOf } from '@/ui/list/columns'
import type { Filter } from '@/ui/list/useList'
import { useLoad } from '@/ui/useLoad'
import { optionsOf } from '@/ui/tone'
import { caseStates } from './case'
import { ruleOf, sayRule } from './rule'

const session = useSession()
const divisions = useDivisions()
const isLabelOpen = ref(false)
const labels = useLoad(() => get('/api/case-labels/names'))
const forms = {
  async replaceOfficer() {
    const people = await getAll('/api/people')
    const toChoices = (some: typeof people) => Object.fromEntries(some.map(one => [one.id, `${one.name}（${one.organisation}）`]))
    return overrideFields(fieldsOf('/api/cases/{}/replace-officer') ?? [], {
      personId: { choices: toChoices(people) }, successorId: { choices: toChoices(people.filter(one => one.onPost)), picks: undefined },
    })
  },
}
function buildLabelForm(asked: Record<string, unknown>) {
  const rule = ruleOf({ ...asked, ...divisions.scope })
  return { about: [['条件', sayRule(rule) || '未设置条件，请先在列表上方筛选。'] as const], extraBody: { rule } }
}

// The usual stages as tabs; rare ones are found by the filter.
const rareStates: readonly string[] = [
  'suspended', 'demanded', 'court', 'noPenalty', 'terminated', 'transferred', 'notFiled', 'filingRevoked', 'revoked', 'hearing',
]
// States in which no fine will be imposed any more.
const endedStates: readonly string[] = ['closed', 'noPenalty', 'terminated', 'transferred', 'notFiled', 'filingRevoked', 'revoked']
const stages = tabsOf(caseStates)
const list = ref<{ filter: Filter }>()
const notUnderway = (key: string) => Boolean(list.value?.filter.underway) && ['filing', 'closed'].includes(key)
const tabs = computed(() => stages.map(one => ({ ...one, hidden: rareStates.includes(one.key) || notUnderway(one.key) })))
const rareStages = stages.filter(one => rareStates.includes(one.key))
</script>

<template>
  <ListPage ref="list" name="cases" path="/api/cases" :states="tabs" :row-path="row => `/cases/${row.id}`" search-for="案由、当事人、文号、线索号"
    :lead="({ counts, total }) => `共 ${total} 件${counts.lateStep ? `，其中 ${counts.lateStep} 件有逾期的待办事项` : ''}。期限近的案件排在前面。`"
    :shows="['party', 'cause', 'state', 'clockDue', 'number', 'officers', 'fine', 'filedOn', 'labels']" :many-forms="forms" :opens-on="{ underway: 'true' }"
    :title="list && !list.filter.underway ? '案件' : undefined" :looks="{
      cause: { minWidth: 240 }, clockDue: { minWidth: 200 }, labels: { text: row => [...row.importedOn ? ['历史导入'] : [], ...row.labels].join('、') },
    }"
    :empty="{ title: '暂无在办案件', detail: '现场检查查实的线索，由执法人员在线索页提请立案，批准后在此列出。', from: '/clues' }">
    <template #filters="{ filter, state }">
      <el-checkbox :model-value="!filter.underway" label="含待立案和已结案的" @change="all => { filter.underway = all ? '' : 'true' }" />
      <el-select v-model="filter.stage" clearable placeholder="其他阶段" aria-label="其他阶段" @change="filter.underway = ''"
        :options="rareStages" :props="{ value: 'key', label: 'word' }" />
      <el-select :model-value="filter.label ? filter.label.split(',') : []" multiple collapse-tags clearable filterable placeholder="标签" aria-label="标签"
        @update:model-value="(names: string[]) => { filter.label = names.join(',') }" :options="optionsOf(labels.data.value)" />
      <el-tag v-if="filter.person" closable @close="filter.person = undefined">按参与人筛选</el-tag>
      <el-tag v-if="filter.late" closable @close="filter.late = undefined">仅看逾期案件</el-tag>
      <template v-if="session.may('handleTasks') && !filter.underway">
        <el-button text @click="isLabelOpen = true">存为标签</el-button>
        <RequestForm v-model:open="isLabelOpen" path="/api/case-labels" title="存为标签" verb="保存" next="符合条件的案件自动添加标签，不再符合时自动移除。"
          v-bind="buildLabelForm({ ...filter, state })" @done="labels.reload()" />
      </template>
    </template>
    <template #cell-fine="{ row }">
      <Money v-if="typeof row.fine === 'number'" :fen="Math.round(row.fine * 100)" bare />
      <span v-else class="hint">{{ row.decidedOn || endedStates.includes(row.state) ? '无' : '未定' }}</span>
    </template>
    <template #cell-clockDue="{ row }">
      <span class="clock">
        <span v-if="row.clockName" class="hint">{{ row.clockName }}</span>
        <DeadlineTag v-if="row.clockDue" :due="row.clockDue" :provisional="row.clockProvisional && !row.clockPaused" :paused="row.clockPaused" />
        <span v-else class="hint">无</span>
      </span>
    </template>
  </ListPage>
</template>

<style scoped>
.clock { display: inline-flex; gap: var(--gap-2); align-items: center; }
</style>
