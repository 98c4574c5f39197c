<script setup lang="ts">
import { shallowRef, watch } from 'vue'
import { get } from '@/api/client'
import type { RowOf, Schemas } from '@/api/served'
import { unitsWord } from '@/features/registry/sources/source'
import RequestForm from '@/ui/RequestForm.vue'
import { perform, showSuccess } from '@/ui/feedback'
import { today } from '@/ui/format'
import type { FieldOverrides, FormValues } from '@/ui/formOptions'

/** 指定标准: assigns one standard to several outlets. The start date defaults to the day of their earliest values. */
const props = defineProps<{ rows: RowOf<'/api/unjudged'>[] }>()
const open = defineModel<boolean>('open', { required: true })

const emit = defineEmits<{ done: [] }>()
const standards = shallowRef<Schemas['KnownStandard'][]>([])
watch(open, async now => { if (now) standards.value = await perform(() => get('/api/standards')) ?? [] })
const categoriesOf = (standard?: Schemas['KnownStandard']) => standard?.categories.filter(one => one.medium === props.rows[0]?.medium) ?? []

function fitFields(filled: FormValues): FieldOverrides {
  const usable = standards.value.filter(one => categoriesOf(one).length)
  const listCategories = () => categoriesOf(usable.find(one => one.standardNo === filled.standardNo))
  const proposeUnits = () => { filled.units = listCategories().find(one => one.name === filled.category)?.units ?? filled.units }
  function proposeCategory() {
    filled.category = listCategories().length === 1 ? listCategories()[0]!.name : null
    proposeUnits()
  }
  return {
    standardNo: { choices: Object.fromEntries(usable.map(one => [one.standardNo, `${one.standardNo} ${one.title}`])), onChange: proposeCategory },
    category: { choices: Object.fromEntries(listCategories().map(one => [one.name, one.name])), onChange: proposeUnits },
    units: { choices: unitsWord },
  }
}

function onDone(answer: unknown) {
  showSuccess(`已为 ${(answer as Schemas['ApplyStandardApplied']).outlets} 个排放口指定标准，已收到的小时值随即补判`)
  emit('done')
}
</script>

<template>
  <RequestForm v-model:open="open" path="/api/outlets/standards" :title="`为 ${rows.length} 个排放口指定执行标准`" verb="指定标准"
    next="起始日期后收到的小时值按该标准补判。" :initial="{ units: 'new', from: rows.map(row => row.firstDay).sort()[0] ?? today() }" :overrides="fitFields"
    :extra-body="{ outletIds: rows.map(row => row.id) }" @done="onDone" />
</template>
