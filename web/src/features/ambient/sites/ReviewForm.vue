<script setup lang="ts">
import { ref, watch } from 'vue'
import { call } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import MomentPicker from '@/ui/MomentPicker.vue'
import { showSuccess } from '@/ui/feedback'
import { plainText } from '@/ui/format'
import type { Course } from './course'

/** Declares values invalid, or valid again. */
const props = defineProps<{ id: string, name: string, course: Course, code: string, stretch?: [from: string, to: string] }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()

const initialModel = () => ({ valid: false, from: props.stretch?.[0], to: props.stretch?.[1], codes: [props.code], reason: '' })
const model = ref(initialModel())
watch(open, now => { if (now) model.value = initialModel() })
const check = (now: typeof model.value) => ({
  from: now.from ? undefined : ['请选择第一个时段。'], to: now.to ? undefined : ['请选择最后一个时段。'],
})
async function save() {
  const { from = '', to = '', ...rest } = model.value
  const { values } = await call('POST', `/api/sites/${props.id}/values/review`, { ...rest, from, to, period: props.course.period })
  showSuccess(`${values} 个数值已${rest.valid ? '恢复有效' : '判为无效'}`)
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" :title="`审核${plainText(name)}的数据`" :verb="model.valid ? '恢复有效' : '判为无效'" :save="save"
    :check="check" next="无效的数值保留，不参与评价和统计。" @done="emit('done')">
    <el-radio-group v-model="model.valid" aria-label="审核结论">
      <el-radio :value="false">判为无效</el-radio>
      <el-radio :value="true">恢复审核为无效的</el-radio>
    </el-radio-group>
    <FormField v-slot="{ id: field }" field="from" label="第一个时段" required><MomentPicker :id="field" v-model="model.from" /></FormField>
    <FormField v-slot="{ id: field }" field="to" label="最后一个时段" required><MomentPicker :id="field" v-model="model.to" /></FormField>
    <FormField v-slot="{ id: field }" field="codes" label="因子">
      <el-select :id="field" v-model="model.codes" multiple clearable placeholder="全部因子">
        <el-option v-for="one in course.factors" :key="one.code" :value="one.code" :label="one.name" />
      </el-select>
    </FormField>
    <FormField v-slot="{ id: field }" field="reason" label="理由" required><el-input :id="field" v-model="model.reason" type="textarea" :rows="3" /></FormField>
  </ActionDialog>
</template>
