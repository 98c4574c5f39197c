<script setup lang="ts">
import { ref, watch } from 'vue'
import { call } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import type { CaseFileView } from '../ordinary/case'
import { noResponsible, personTyped, responsibleFaults } from '../ordinary/party'
import ResponsibleFields from '../ordinary/ResponsibleFields.vue'

/** 双罚: files a case against the responsible persons from an ongoing case. */
const props = defineProps<{ file: CaseFileView }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()
const blankModel = () => ({ responsible: { ...noResponsible(), persons: [personTyped()] }, reason: '' })
const model = ref(blankModel())
watch(open, now => { if (now) model.value = blankModel() })
const save = () => call('POST', `/api/cases/${props.file.case.id}/file-responsible`, {
  persons: model.value.responsible.persons, reason: model.value.reason, version: props.file.case.version,
})
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" wide title="对责任人员立案" verb="提请立案" next="送机关负责人审批；本案的证据一并转入，后续增加的证据同样共用。" :save="save"
    :check="now => responsibleFaults(now.responsible, '')" @done="emit('done')">
    <ResponsibleFields v-model="model.responsible" at="" later />
    <FormField v-slot="{ id }" field="reason" label="立案理由" required hint="认定其对该行为负有责任的理由。">
      <el-input :id="id" v-model="model.reason" type="textarea" :rows="3" maxlength="2000" />
    </FormField>
  </ActionDialog>
</template>
