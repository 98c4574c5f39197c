<script setup lang="ts">
import { computed, ref } from 'vue'
import { words } from '@/api/words'
import ConditionRow from './ConditionRow.vue'
import PeriodPicker from './PeriodPicker.vue'
import { conditionsOf, keysOf, whereOf, type Analysed, type Condition, type Dataset, type Days, type Question } from './question'

/** Builds the question step by step. All options come from the descriptions of the datasets. */
const props = defineProps<{ datasets: readonly Dataset[], answer?: Analysed, /** The period is chosen elsewhere. */ timeless?: boolean }>()
const question = defineModel<Question>({ required: true })
const change = (some: Partial<Question>) => { question.value = { ...question.value, ...some } }

const dataset = computed(() => props.datasets.find(one => one.key === question.value.dataset))
const dimensions = computed(() => dataset.value?.dimensions ?? [])
const measures = computed(() => keysOf(question.value.measures || (dataset.value?.measures[0]?.key ?? '')))
const groupKeys = computed(() => keysOf(question.value.by))

/** Dimensions of conditions whose members are not chosen yet. */
const pendingKeys = ref<string[]>([])
const conditions = computed(() => {
  const chosen = conditionsOf(question.value.where)
  return [...chosen, ...pendingKeys.value.filter(key => !chosen.some(one => one.dimension === key)).map(dimension => ({ dimension, members: [] }))]
})
const unusedDimensions = computed(() => dimensions.value.filter(one => !one.period && !conditions.value.some(each => each.dimension === one.key)))
const setMembers = (condition: Condition, members: string[]) =>
  change({ where: whereOf(conditions.value.map(one => (one.dimension === condition.dimension ? { ...one, members } : one))) })
function removeCondition(condition: Condition) {
  pendingKeys.value = pendingKeys.value.filter(key => key !== condition.dimension)
  setMembers(condition, [])
}

function chooseDataset(key: string) {
  const dimensionKeys = props.datasets.find(one => one.key === key)?.dimensions.map(one => one.key) ?? []
  pendingKeys.value = []
  change({ dataset: key, measures: '', where: '', by: groupKeys.value.filter(one => dimensionKeys.includes(one)).join() })
}
const setGroups = (first?: string, second?: string) => change({ by: [...new Set([first, second])].filter(Boolean).join() })
const topOptions = [0, 5, 10, 20]
</script>

<template>
  <div class="question">
    <h3>数据</h3>
    <el-select :model-value="dataset?.key" filterable aria-label="数据" @update:model-value="chooseDataset">
      <el-option v-for="one in datasets" :key="one.key" :value="one.key" :label="one.title" />
    </el-select>
    <h3>指标</h3>
    <el-select :model-value="measures" multiple :multiple-limit="6" aria-label="指标" @update:model-value="(keys: string[]) => change({ measures: keys.join() })">
      <el-option v-for="one in dataset?.measures" :key="one.key" :value="one.key" :label="one.title" :title="one.definition" />
    </el-select>
    <h3>分组</h3>
    <div class="pair">
      <el-select :model-value="groupKeys[0]" clearable placeholder="不分组" aria-label="分组" @update:model-value="(key?: string) => setGroups(key, groupKeys[1])">
        <el-option v-for="one in dimensions" :key="one.key" :value="one.key" :label="one.title" />
      </el-select>
      <el-select v-if="groupKeys[0]" :model-value="groupKeys[1]" clearable placeholder="再细分" aria-label="再细分"
        @update:model-value="(key?: string) => setGroups(groupKeys[0], key)">
        <el-option v-for="one in dimensions.filter(each => each.key !== groupKeys[0])" :key="one.key" :value="one.key" :label="one.title" />
      </el-select>
    </div>
    <h3>条件</h3>
    <ConditionRow v-for="one in conditions" :key="question.dataset + one.dimension" :dataset="question.dataset" :condition="one" :from="answer?.from"
      :to="answer?.to" :title="dimensions.find(each => each.key === one.dimension)?.title ?? '条件'"
      @choose="members => setMembers(one, members)" @remove="removeCondition(one)" />
    <el-select :model-value="undefined" placeholder="添加条件" aria-label="添加条件" @update:model-value="(key: string) => pendingKeys.push(key)">
      <el-option v-for="one in unusedDimensions" :key="one.key" :value="one.key" :label="one.title" />
    </el-select>
    <template v-if="dataset?.dayWord">
      <template v-if="!timeless">
        <h3>时段 <span class="hint">按{{ dataset.dayWord }}</span></h3>
        <PeriodPicker :model-value="question" @update:model-value="(days: Days) => change(days)" />
      </template>
      <h3>比较</h3>
      <el-radio-group :model-value="question.compare" aria-label="比较" @update:model-value="key => change({ compare: key as Question['compare'] })">
        <el-radio-button v-for="({ word }, key) in words.AnalysisCompare" :key="key" :value="key">{{ word }}</el-radio-button>
      </el-radio-group>
    </template>
    <p v-else class="hint">该数据为现状数据，不分时段。</p>
    <div v-if="groupKeys.length" class="pair more">
      <el-checkbox :model-value="question.share" @update:model-value="on => change({ share: Boolean(on) })">占比</el-checkbox>
      <el-checkbox :model-value="question.rank" @update:model-value="on => change({ rank: Boolean(on) })">名次</el-checkbox>
      <el-select :model-value="question.top" aria-label="仅显示前几项" @update:model-value="(top: number) => change({ top })">
        <el-option v-for="top in topOptions" :key="top" :value="top" :label="top ? `前 ${top} 项` : '全部'" />
      </el-select>
    </div>
  </div>
</template>

<style scoped>
.question { display: flex; flex-direction: column; gap: 6px; min-width: 0; }
h3 { font-size: 13px; } h3:not(:first-child), .more { margin-top: var(--gap-2); }
h3 .hint { font-weight: 400; }
.pair { display: flex; align-items: center; gap: var(--gap-2); }
.pair .el-checkbox { flex: none; margin-right: 4px; }
</style>
