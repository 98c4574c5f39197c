<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import YearlyTable from './YearlyTable.vue'

/** 填写数字: enters the figures that the program does not know, and amounts to add to or subtract from the figures that it counted. */
const props = defineProps<{ id: string, version: number, sheets: readonly Schemas['ReadYearlySheet'][], note: string }>()
const open = defineModel<boolean>('open', { required: true })
defineEmits<{ done: [] }>()
const needsInput = (figure: Schemas['YearFigure']) => figure.counted === null || figure.partial
const headingOf = ({ counted, partial, title, money }: Schemas['YearFigure']) =>
  `${counted === null ? '' : partial ? '启用前的' : '增减'}${title}${money ? '（元）' : ''}${partial && counted ? `，已有 ${counted}` : ''}`
const inputSheets = computed(() => props.sheets.map(sheet => ({
  ...sheet,
  note: '',
  cells: sheet.cells.filter(({ figure }) => !figure.parts.length && (isAdjusting.value || needsInput(figure)))
    .map(({ figure }) => ({ figure, heading: headingOf(figure) })),
})).filter(sheet => sheet.cells.length))
const allFigures = computed(() => props.sheets.flatMap(sheet => sheet.cells.map(cell => cell.figure)))
const model = ref({ figures: {} as Record<string, number | undefined>, typedNote: '' })
const isAdjusting = ref(false)
watch(open, () => {
  model.value = { figures: Object.fromEntries(allFigures.value.map(figure => [figure.key, figure.typed ?? undefined])), typedNote: props.note }
  isAdjusting.value = !!props.note
})
const needsReason = computed(() => allFigures.value.some(figure => figure.counted !== null && model.value.figures[figure.key]))
function zeroTheRest() {
  for (const figure of allFigures.value) if (needsInput(figure) && !figure.parts.length) model.value.figures[figure.key] ??= 0
}
function save() {
  const figures = inputSheets.value.flatMap(sheet => sheet.cells).flatMap(({ figure: { key } }) => {
    const value = model.value.figures[key]
    return typeof value === 'number' ? [[key, value] as const] : []
  })
  return call('POST', `/api/yearly-reports/${props.id}/fill`,
    { version: props.version, figures: Object.fromEntries(figures), typedNote: model.value.typedNote })
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" title="填写数字" verb="保存" wide :save="save" @done="$emit('done')">
    <p class="ways in-row-wide">
      本系统无这些记录，请按本局的台账填写。“启用前的”仅填写未导入的部分，系统将其与已有的记录相加。
      <el-button size="small" @click="zeroTheRest">其余均为 0</el-button>
      <el-checkbox v-model="isAdjusting">调整系统统计的数字</el-checkbox>
    </p>
    <YearlyTable v-for="sheet in inputSheets" :key="sheet.title" v-slot="{ cell }" :sheet="sheet">
      <el-input-number v-model="model.figures[cell.figure.key]" :min="-(cell.figure.counted ?? 0)" :precision="cell.figure.money ? 2 : 0"
        :controls="false" :aria-label="cell.heading"
        class="figure" :class="{ money: cell.figure.money }" />
    </YearlyTable>
    <FormField v-if="needsReason" v-slot="{ id: field }" field="typedNote" label="增减的理由" hint="该说明将印在年报中。" required>
      <el-input :id="field" v-model="model.typedNote" maxlength="500" placeholder="例如：1至5月的处罚取自原办案系统" />
    </FormField>
  </ActionDialog>
</template>

<style scoped>
.figure { width: 100%; }
</style>
