<script setup lang="ts">
import { ref } from 'vue'
import type { Schemas } from '@/api/served'
import type { Dataset } from '@/features/insight/analysis/question'
import { plainText } from '@/ui/format'
import { optionsOf } from '@/ui/tone'
import FigureForm from './FigureForm.vue'
import ListForm from './ListForm.vue'
import { assignCells, assignList, chooseTargets, findList, nameArea, placeKey, type Area, type ListRule, type Rules, type Sheet, type Target } from './workbook'

/** Assigns what goes into the selected cells. Its parent makes it anew for each selection. */
const props = defineProps<{ form: Schemas['SetUpWorkbookView'], datasets: readonly Dataset[], sheet: Sheet, area: Area }>()
const emit = defineEmits<{ change: [rules: Rules] }>()

const [rules, index] = [props.form.rules, props.sheet.index]
const targets = chooseTargets(props.form.targets, index, props.area)
const first = targets[0]
const rulesByPlace = new Map(rules.cells.filter(one => one.sheet === index).map(one => [placeKey(one), one]))
const findRule = (target: Target) => rulesByPlace.get(placeKey(target))
const rule = first && findRule(first)
const earlierList = findList(rules, index, first?.row ?? props.area.top)
const list: ListRule = earlierList
  ?? { sheet: index, firstRow: first?.row ?? 0, lastRow: targets[targets.length - 1]?.row ?? 0, subject: '', dayField: '', span: 'period', columns: [] }
const listTargets = props.form.targets.filter(target => target.sheet === index && target.row === list.firstRow
  && (target.blank || target.headings[0] === '序号' || list.columns.some(one => one.column === target.column)))

const kinds = { figure: '统计数字', list: '明细', text: '文字', other: '手填或留空' }
const kind = ref<keyof typeof kinds>(earlierList ? 'list' : typeof rule?.text === 'string' || !first?.blank ? 'text' : 'figure')
const text = ref(rule?.text ?? props.sheet.cells.find(cell => first && placeKey(cell) === placeKey(first))?.text ?? '')
const names = ['单位', '期间', '年', '季度', '月', '填报日期', '填报人', '联系电话']
const assign = (toRule: Parameters<typeof assignCells>[2]) => emit('change', assignCells(rules, targets, toRule))
</script>

<template>
  <h2>{{ nameArea(area) }} <span v-if="targets.length === 1" class="hint">{{ plainText(first!.headings.join(' / ')) }}</span></h2>
  <template v-if="earlierList">
    <ListForm :subjects="form.subjects" :initial="list" :targets="listTargets" @apply="changed => emit('change', assignList(rules, changed, earlierList))" />
    <el-button @click="emit('change', { ...rules, lists: rules.lists.filter(one => one !== earlierList) })">取消该明细</el-button>
  </template>
  <p v-else-if="!first" class="hint">所选范围内无待填的单元格。公式由表格自行计算，无需设置。</p>
  <template v-else>
    <el-radio-group v-model="kind" size="small" aria-label="填写内容" type="button" :options="optionsOf(kinds)" />
    <FigureForm v-if="kind === 'figure'" :datasets="datasets" :targets="targets" :figure-of="target => findRule(target)?.figure"
      @apply="figureOf => assign(target => ({ figure: figureOf(target), text: null }))" />
    <ListForm v-else-if="kind === 'list'" :subjects="form.subjects" :initial="list" :targets="listTargets"
      @apply="changed => emit('change', assignList(rules, changed))" />
    <template v-else-if="kind === 'text'">
      <el-input v-model="text" type="textarea" :rows="3" maxlength="500" aria-label="文字" />
      <p class="names"><el-button v-for="name in names" :key="name" size="small" @click="text += `{${name}}`">{{ name }}</el-button></p>
      <p class="hint">花括号内的项目每期自动填入；系统没有的项目（如联系电话）每期由填报人填写。</p>
      <el-button type="primary" @click="assign(() => ({ figure: null, text }))">应用到所选 {{ targets.length }} 格</el-button>
    </template>
    <template v-else>
      <el-button @click="assign(() => ({ figure: null, text: null }))">每期手填</el-button>
      <el-button @click="assign(() => undefined)">保持原样，不填写</el-button>
    </template>
  </template>
</template>

<style scoped>
h2 { font-size: var(--text); } h2 .hint { font-weight: 400; }
.names { display: flex; flex-wrap: wrap; gap: var(--gap-1); }
</style>
