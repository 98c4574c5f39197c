<script setup lang="ts">
import { ref, watch } from 'vue'
import { call } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import type { CaseFileView } from '../ordinary/case'
import { blankThing } from './things'
import ThingsInput from './ThingsInput.vue'

const props = defineProps<{ file: CaseFileView }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()
const blankForm = () => ({ reason: '', things: [{ ...blankThing(), place: props.file.case.place }] })
const model = ref(blankForm())
watch(open, now => { if (now) model.value = blankForm() })
const save = () => call('POST', `/api/cases/${props.file.case.id}/propose-preservation`, { ...model.value, version: props.file.case.version })
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" title="提请先行登记保存" verb="提请" next="交负责人审批；情况紧急的，提请后可以先实施。" :save="save" @done="emit('done')">
    <FormField v-slot="{ id }" field="reason" label="理由" required hint="证据为什么可能灭失，或者以后难以取得">
      <el-input :id="id" v-model="model.reason" type="textarea" :rows="3" maxlength="2000" />
    </FormField>
    <FormField v-slot="{ id }" field="things" label="证据清单" required><ThingsInput :id="id" v-model="model.things" /></FormField>
  </ActionDialog>
</template>
