<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { get } from '@/api/client'
import { words } from '@/api/words'
import { useMenuChoices } from '@/frame/menuChoices'
import { useSession } from '@/frame/session'
import FormDrawer from '@/ui/FormDrawer.vue'
import ListPage from '@/ui/ListPage.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { dayName, dayOfCell, dayText, today } from '@/ui/format'
import { optionsOf } from '@/ui/tone'
import { entryTable } from '../file/entries'
import LabelForm from '../labels/LabelForm.vue'
import { ruleOf } from '../labels/rule'
import EnterpriseEdit from './EnterpriseEdit.vue'
import SourceSummary from './SourceSummary.vue'
import { enterpriseStates } from './source'
import { loadIndustries, useChoices } from './useChoices'

const session = useSession()
const router = useRouter()
const { industries } = useChoices()
const list = ref<{ filter: { on?: string } }>()
const asOfDay = computed(() => list.value?.filter.on)
const choices = useMenuChoices()
const loggerColumns = computed(() => (choices.noLoggers ? [] : ['monitors'] as const))
const standingColumns = computed(() => (session.may('readClues') && !asOfDay.value ? ['lastVisitOn', 'openProblems', 'permitUntil'] as const : []))
const creating = ref(false)
// The industry tree is rendered only once somebody opens it, because GB/T 4754 has a thousand classes.
const industriesOpened = ref(false)
const isLabelOpen = ref(false)
const kinds = useLoad(async () => (await entryTable()).sources)
const tags = useLoad(() => get('/api/sources/tags'))
void loadIndustries()

const states = Object.entries(enterpriseStates).map(([key, state]) => ({ key, word: state.word }))

function onCreated(id: string) {
  creating.value = false
  void router.push(`/sources/${id}`)
}
</script>

<template>
  <ListPage ref="list" name="sources" path="/api/sources" :states="states" search-for="名称、拼音首字母、信用代码、MN"
    :shows="['name', 'condition', ...standingColumns, 'divisionName', 'industryName', 'risk', 'credit', 'tags', ...loggerColumns, 'permitNo', 'creditCode']"
    :looks="{
      industryName: { text: row => row.industryName || '未填' },
      lastVisitOn: { none: '无记录' }, permitUntil: { none: '未登记' },
      airOutlets: { label: '废气口（个）' },
      waterOutlets: { label: '废水口（个）' },
      tags: { text: row => [...row.tags, ...row.labels].join('、') },
    }"
    :behind="['industry', 'medium', 'risk', 'credit', 'tag', 'on']" :row-path="row => `/sources/${row.id}${asOfDay ? `?on=${asOfDay}` : ''}`"
    :row-title="row => row.name"
    :empty="{ title: '暂无企业', detail: `每家企业一份档案，点击名称打开。${session.may('keepSources') ? '可逐家新增，也可从 Excel 表批量导入。' : ''}` }">
    <template #filters="{ filter }">
      <el-select v-model="filter.kind" clearable placeholder="种类" aria-label="污染源种类" :options="kinds.data.value" :props="{ value: 'code', label: 'name' }" />
    </template>
    <template #more="{ filter, state }">
      <el-tree-select v-model="filter.industry" :data="industriesOpened || filter.industry ? industries : []"
        filterable clearable check-strictly placeholder="行业" aria-label="行业"
        :render-after-expand="false" class="industry" @visible-change="industriesOpened = true" />
      <el-select v-model="filter.medium" clearable placeholder="介质" aria-label="介质">
        <el-option value="air" label="废气" />
        <el-option value="water" label="废水" />
      </el-select>
      <el-select v-model="filter.risk" clearable placeholder="风险" aria-label="风险" :options="optionsOf(words.RiskLevel)" />
      <el-select v-model="filter.credit" clearable placeholder="信用" aria-label="信用" :options="optionsOf(words.CreditLevel)" />
      <el-select :model-value="filter.tag ? filter.tag.split(',') : []" multiple collapse-tags clearable filterable allow-create
        default-first-option placeholder="标签" aria-label="标签" @update:model-value="(chosen: string[]) => { filter.tag = chosen.join(',') }"
        :options="optionsOf(tags.data.value)" />
      <el-date-picker v-model="filter.on" value-format="YYYY-MM-DD" placeholder="某一天的清单" aria-label="某一天的清单"
        :disabled-date="(cell: Date) => dayOfCell(cell) >= today()" />
      <template v-if="session.may('editSources') && !filter.on">
        <el-button text @click="isLabelOpen = true">存为标签</el-button>
        <LabelForm v-model:open="isLabelOpen" :rule="ruleOf({ ...router.currentRoute.value.query, ...filter, state })" @done="tags.reload()" />
      </template>
    </template>
    <template #actions>
      <template v-if="session.may('keepSources')">
        <el-button type="primary" @click="creating = true">新增企业</el-button>
        <el-button @click="router.push('/sources/import')">导入</el-button>
        <el-button text @click="router.push('/sources/doubles')">查重</el-button>
        <el-button text @click="router.push('/sources/incomplete')">待补全</el-button>
      </template>
    </template>
    <template #cell-condition="{ row }"><StateTag :word="row.condition" :tone="row.conditionTone" /></template>
    <template #cell-openProblems="{ row }"><b v-if="row.openProblems" class="fault">{{ row.openProblems }}</b></template>
    <template #cell-permitUntil="{ row: { permitUntil: day } }">
      <span v-if="day" :class="{ fault: day < today() }">{{ dayText(day) }}{{ day < today() ? ' 已到期' : '' }}</span>
    </template>
    <template #drawer="{ row }"><SourceSummary :id="row.id" :on="asOfDay" /></template>
    <template #above>
      <p v-if="asOfDay" class="then" role="status">当前为 {{ dayName(asOfDay) }} 24:00 的清单，不含此后的变化；状况仅反映当天是否在产，风险仅显示此后未变更的等级。</p>
      <FormDrawer v-slot="{ close }" v-model="creating" title="新增企业" :width="760">
        <EnterpriseEdit @saved="onCreated" @cancel="close" />
      </FormDrawer>
    </template>
  </ListPage>
</template>

<style scoped>
.industry { width: 190px !important; }
.then { margin: 0; padding: 6px var(--gap-4); background: #fdf6e3; color: var(--near-text); }
</style>
