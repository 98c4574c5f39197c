<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import ConditionRow from '@/features/insight/analysis/ConditionRow.vue'
import { conditionsOf, keysOf, whereOf, type Condition, type Dataset } from '@/features/insight/analysis/question'
import { today } from '@/ui/format'
import { useLoad } from '@/ui/useLoad'
import { optionsOf } from '@/ui/tone'
import { splitConditions, type Question, type Target } from './workbook'

/** Chooses the figure of some cells: one that is saved on a board, or any measure with its conditions. */
type Figure = Schemas['FormFigure']
const props = defineProps<{ datasets: readonly Dataset[], targets: readonly Target[], figureOf: (target: Target) => Figure | null | undefined }>()
const emit = defineEmits<{ apply: [figureOf: (target: Target) => Figure] }>()

const initial = props.figureOf(props.targets[0]!)
const question = ref<Question>({ dataset: '', measure: '', where: '', byHeading: '', ...initial?.question })
const single = props.targets.length === 1 ? initial : undefined
const span = ref<Figure['span'] | 'headings'>(single?.span ?? 'headings')
const unit = ref(single ? (single.inTenThousands ? '万元' : '元') : '按表头')

// The form shows the conditions that all cells share. The others can stay, so that a table is set row by row and then column by column.
const earlier = computed(() => splitConditions(props.targets.map(props.figureOf), question.value.dataset))
const conditions = ref<Condition[]>(earlier.value.shared)
const keepsOwn = ref(true)

const dataset = computed(() => props.datasets.find(one => one.key === question.value.dataset))
const measure = computed(() => dataset.value?.measures.find(one => one.key === question.value.measure))
const dimensions = computed(() => dataset.value?.dimensions.filter(one => !one.period) ?? [])
const unusedDimensions = computed(() => dimensions.value.filter(one => !conditions.value.some(each => each.dimension === one.key)))

const ownTitles = computed(() =>
  unusedDimensions.value.filter(one => earlier.value.own.flat().some(each => each.dimension === one.key)).map(one => one.title))
// A condition without a member narrows nothing, so its cells would get the whole.
const isUnfinished = computed(() => conditions.value.some(one => !one.members.length))

const boards = useLoad(() => get('/api/boards'))
const savedQuestions = computed(() => (boards.data.value ?? []).filter(board => board.mine).flatMap(board => board.pieces.flatMap(piece => {
  const set = props.datasets.find(one => one.key === piece.question?.dataset)
  if (!piece.question || !set) return []
  const { where, by, measures } = piece.question
  const byHeading = keysOf(by).find(key => set.dimensions.some(one => one.key === key && !one.period)) ?? ''
  return set.measures.filter((one, at) => (measures ? keysOf(measures).includes(one.key) : at === 0))
    .map(one => ({ label: `${piece.title || board.title}：${one.title}`, question: { dataset: set.key, measure: one.key, where, byHeading } }))
})))

function adopt(chosen: Question) {
  question.value = { ...chosen }
  conditions.value = conditionsOf(chosen.where ?? '')
}
// Without it, each county's or township's row would get the figure of the whole area.
const place = props.targets.find(target => target.place)?.place ?? ''
const findPlaceDimension = (set: string) => (props.datasets.find(one => one.key === set)?.dimensions.some(one => one.key === place) ? place : '')
function chooseMeasure(key: string) {
  const [set = '', chosen = ''] = key.split('/')
  if (set === question.value.dataset) question.value.measure = chosen
  else adopt({ dataset: set, measure: chosen, where: '', byHeading: findPlaceDimension(set) })
}
const listOwnConditions = (target: Target) => (keepsOwn.value ? earlier.value.own[props.targets.indexOf(target)]! : [])
  .filter(one => unusedDimensions.value.some(each => each.key === one.dimension))
const apply = () => emit('apply', target => ({
  question: { ...question.value, where: whereOf([...listOwnConditions(target), ...conditions.value]), byHeading: question.value.byHeading ?? '' },
  span: span.value === 'headings' ? target.span : span.value,
  inTenThousands: unit.value === '按表头' ? target.inTenThousands : unit.value === '万元',
}))
</script>

<template>
  <el-select v-if="savedQuestions.length" :model-value="undefined" filterable placeholder="选用我的看板上的分析" aria-label="看板上的分析"
    @update:model-value="(at: number) => adopt(savedQuestions[at]!.question)">
    <el-option v-for="(saved, at) in savedQuestions" :key="at" :value="at" :label="saved.label" />
  </el-select>
  <h3>指标</h3>
  <el-select :model-value="measure && `${question.dataset}/${question.measure}`" filterable placeholder="输入名称查找，如：出动人次" aria-label="指标"
    @update:model-value="chooseMeasure">
    <template v-for="set in datasets" :key="set.key">
      <el-option v-for="one in set.measures" :key="one.key" :value="`${set.key}/${one.key}`" :label="`${one.title} · ${set.title}`" />
    </template>
  </el-select>
  <template v-if="dataset && measure">
    <p class="hint">口径：{{ measure.definition }}</p>
    <h3>按各格的行、列标题区分</h3>
    <el-select v-model="question.byHeading" clearable placeholder="不区分" aria-label="按标题区分" :options="dimensions" :props="{ value: 'key', label: 'title' }" />
    <p v-if="place && !question.byHeading" class="caution small-text" role="status">所选单元格的标题是地区。如不区分，各格都将填入全辖区的数字。</p>
    <template v-if="dataset.dayWord">
      <h3>时段 <span class="hint">按{{ dataset.dayWord }}</span></h3>
      <el-select v-model="span" aria-label="时段">
        <el-option value="headings" label="按表头（本期或累计）" />
        <el-option v-for="({ word }, key) in words.FormSpan" :key="key" :value="key" :label="word" />
      </el-select>
    </template>
    <el-radio-group v-if="measure.unit === '元'" v-model="unit" aria-label="金额单位" :options="optionsOf(['按表头', '元', '万元'])" />
    <ConditionRow v-for="(one, at) in conditions" :key="dataset.key + one.dimension" :dataset="dataset.key" :condition="one"
      :from="dataset.dayWord && today(-730)" :title="dimensions.find(each => each.key === one.dimension)?.title ?? '条件'"
      :known="dimensions.find(each => each.key === one.dimension)?.known"
      @choose="members => { one.members = members }" @remove="conditions.splice(at, 1)" />
    <el-checkbox v-if="ownTitles.length" v-model="keepsOwn">保留各格不同的条件：{{ ownTitles.join('、') }}</el-checkbox>
    <el-select :model-value="undefined" placeholder="添加条件" aria-label="添加条件"
      @update:model-value="(dimension: string) => conditions.push({ dimension, members: [] })"
      :options="unusedDimensions" :props="{ value: 'key', label: 'title' }" />
  </template>
  <p v-if="isUnfinished" class="caution small-text" role="status">请选择条件的取值，或移除该条件。如无所需的类别，请将该格设为“每期手填”。</p>
  <el-button type="primary" :disabled="!measure || isUnfinished" @click="apply">应用到所选 {{ targets.length }} 格</el-button>
</template>

<style scoped>
h3 { font-size: 13px; } h3 .hint { font-weight: 400; }
</style>
