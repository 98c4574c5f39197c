<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { call, get } from '@/api/client'
import type { RowOf, Schemas } from '@/api/served'
import { unitsWord } from '@/features/registry/sources/source'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { perform, showSuccess } from '@/ui/feedback'
import { today } from '@/ui/format'

/** 指定标准: assigns one standard to several outlets. The start date defaults to the day of their earliest values. */
const props = defineProps<{ rows: RowOf<'/api/unjudged'>[] }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()

const standards = shallowRef<Schemas['KnownStandard'][]>([])
const blank = () => ({ standardNo: '', category: '', units: 'new' as Schemas['UnitAge'], from: props.rows.map(row => row.firstDay).sort()[0] ?? today() })
const model = ref(blank())
watch(open, async now => {
  if (!now) return
  model.value = blank()
  standards.value = await perform(() => get('/api/standards')) ?? []
})
const categoriesOf = (standard?: Schemas['KnownStandard']) => standard?.categories.filter(one => one.medium === props.rows[0]?.medium) ?? []
const usableStandards = computed(() => standards.value.filter(one => categoriesOf(one).length))
const categories = computed(() => categoriesOf(standards.value.find(one => one.standardNo === model.value.standardNo)))

function chooseCategory(name: string) {
  model.value.category = name
  model.value.units = categories.value.find(one => one.name === name)?.units ?? model.value.units
}
const check = (form: { standardNo: string, category: string, from: string }) => ({
  standardNo: form.standardNo ? undefined : ['请选择标准。'],
  category: form.category ? undefined : ['请选择类别。'],
  from: form.from ? undefined : ['请选择起始日期。'],
})
async function save() {
  const result = await call('POST', '/api/outlets/standards', { ...model.value, outletIds: props.rows.map(row => row.id) })
  showSuccess(`已为 ${result.outlets} 个排放口指定标准，已经收到的小时值随即补判`)
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" :title="`为 ${rows.length} 个排放口指定执行标准`" verb="指定标准" :save="save" :check="check"
    next="起始日期以后收到的小时值按这个标准补判。" @done="emit('done')">
    <FormField v-slot="{ id }" field="standardNo" label="执行标准" required hint="列表里没有的标准，请法制审核人员先导入。">
      <el-select :id="id" v-model="model.standardNo" filterable @change="chooseCategory(categories.length === 1 ? categories[0]!.name : '')">
        <el-option v-for="one in usableStandards" :key="one.standardNo" :value="one.standardNo" :label="`${one.standardNo} ${one.title}`" />
      </el-select>
    </FormField>
    <FormField v-slot="{ id }" field="category" label="标准类别" required>
      <el-select :id="id" :model-value="model.category" @update:model-value="chooseCategory">
        <el-option v-for="one in categories" :key="one.name" :value="one.name" :label="one.name" />
      </el-select>
    </FormField>
    <FormField v-slot="{ id }" field="units" label="新建或现有">
      <el-select :id="id" v-model="model.units"><el-option v-for="(word, key) in unitsWord" :key="key" :value="key" :label="word" /></el-select>
    </FormField>
    <FormField v-slot="{ id }" field="from" label="起始日期" required hint="已填为最早收到数据的一天，请按排污许可证核对。">
      <el-date-picker :id="id" v-model="model.from" value-format="YYYY-MM-DD" />
    </FormField>
  </ActionDialog>
</template>
