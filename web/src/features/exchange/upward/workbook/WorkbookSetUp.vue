<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call, get } from '@/api/client'
import { words } from '@/api/words'
import { conditionsOf } from '@/features/insight/analysis/question'
import LoadState from '@/ui/LoadState.vue'
import { perform } from '@/ui/feedback'
import { plainText } from '@/ui/format'
import { useLoad } from '@/ui/useLoad'
import RulePanel from './RulePanel.vue'
import SheetTable from './SheetTable.vue'
import SheetTabs from './SheetTabs.vue'
import { findList, nameArea, placeKey, type Area, type Cell, type CellRule, type Rules } from './workbook'

/** Shows what goes into each cell of an empty form, and saves each change at once. */
const props = defineProps<{ id: string }>()
const emit = defineEmits<{ named: [name: string], done: [], remove: [] }>()
const load = useLoad(async () => {
  const [form, datasets] = await Promise.all([get(`/api/upward-forms/workbooks/${props.id}`), get('/api/datasets')])
  emit('named', form.name)
  return { form, datasets }
})
const sheetAt = ref(0)
const selection = ref<Area>()
watch(sheetAt, () => { selection.value = undefined })
const sheet = computed(() => load.data.value?.form.sheets[sheetAt.value])

function describeFigure({ question, span, inTenThousands }: NonNullable<CellRule['figure']>) {
  const dataset = load.data.value?.datasets.find(one => one.key === question.dataset)
  const measure = dataset?.measures.find(one => one.key === question.measure)
  const titleOf = (key?: string) => dataset?.dimensions.find(one => one.key === key)?.title
  return [
    measure?.title ?? '指标不可用',
    span !== 'period' && words.FormSpan[span].word,
    inTenThousands && measure?.unit === '元' && '万元',
    question.byHeading && `按${titleOf(question.byHeading)}`,
    ...conditionsOf(question.where ?? '').map(one => `限${titleOf(one.dimension)}`),
  ].filter(Boolean).join('，')
}

/** What each assigned cell of the shown sheet says, and its colour. */
const marks = computed(() => {
  const found = new Map<string, { text: string, tone: string }>()
  const [rules, index] = [load.data.value?.form.rules, sheet.value?.index]
  if (!rules || index === undefined) return found
  for (const rule of rules.cells.filter(one => one.sheet === index)) {
    const text = rule.figure ? describeFigure(rule.figure) : rule.text
    found.set(placeKey(rule), typeof text === 'string' ? { text, tone: 'counted' } : { text: '每期手填', tone: 'asked' })
  }
  for (const cell of sheet.value?.cells ?? []) {
    const list = findList(rules, index, cell.row)
    const field = list?.columns.find(one => one.column === cell.column)?.field
    if (field !== undefined) found.set(placeKey(cell), { text: cell.row === list?.firstRow ? field || '每期手填' : '', tone: field ? 'counted' : 'asked' })
  }
  return found
})
const textOf = (cell: Cell) => marks.value.get(placeKey(cell))?.text ?? (cell.formula === null ? cell.text : '公式')

async function save(rules: Rules) {
  await perform(() => call('PUT', `/api/upward-forms/workbooks/${props.id}`, rules), '已保存')
  await load.reload()
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data: { form, datasets } }">
      <header>
        <h1>{{ plainText(form.name) }}：设置取数</h1>
        <el-select :model-value="form.rules.rhythm" class="rhythm" aria-label="报送周期"
          @update:model-value="(rhythm: Rules['rhythm']) => save({ ...form.rules, rhythm })">
          <el-option v-for="({ word }, key) in words.Rhythm" :key="key" :value="key" :label="`${word}报送`" />
        </el-select>
        <el-button @click="emit('remove')">删除报表</el-button>
        <el-button type="primary" @click="emit('done')">查看填写结果</el-button>
      </header>
      <SheetTabs v-model="sheetAt" :sheets="form.sheets" :legend="{ counted: '自动填写', asked: '每期手填' }" />
      <div v-if="sheet" class="desk">
        <SheetTable v-model:selection="selection" :sheet="sheet" selectable :tone-of="cell => marks.get(placeKey(cell))?.tone">
          <template #default="{ cell }">
            <span :class="{ hint: cell.boxed && (cell.formula !== null || marks.has(placeKey(cell))) }" :title="cell.formula ?? undefined"
              v-text="textOf(cell)" />
          </template>
        </SheetTable>
        <aside class="in-column-close" aria-label="所选单元格的取数">
          <RulePanel v-if="selection" :key="`${form.rules.version} ${nameArea(selection)}`" :form="form" :datasets="datasets" :sheet="sheet" :area="selection"
            @change="save" />
          <template v-else>
            <p>系统已按表头给出建议，请对照上级的填表说明逐项核对口径。</p>
            <p class="hint">点击单元格查看或修改。拖动鼠标，或点击行号、列号，可一次设置多格。修改后即时保存。</p>
          </template>
        </aside>
      </div>
    </template>
  </LoadState>
</template>

<style scoped src="./head.css"></style>
<style scoped>
.rhythm { width: 130px; }
.desk { display: grid; grid-template-columns: minmax(0, 1fr) 320px; align-items: start; gap: var(--gap-4); }
aside :deep(.el-button) { margin-left: 0; }
.desk span.hint { font-size: 12px; }
@media (max-width: 900px) { .desk { grid-template-columns: minmax(0, 1fr); } }
</style>
