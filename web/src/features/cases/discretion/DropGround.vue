<script setup lang="ts">
import { ref, watch } from 'vue'
import { call, get } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { useLoad } from '@/ui/useLoad'
import type { CaseFileView } from '../ordinary/case'

const props = defineProps<{ file: CaseFileView, violation?: number }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()
const model = ref({ itemId: '', reason: '' })
const aid = useLoad(() => get(`/api/cases/${props.file.case.id}/weighing`, { violation: props.violation }), false)
watch(open, now => {
  if (!now) return
  model.value = { itemId: '', reason: '' }
  void aid.reload()
}, { immediate: true })
const check = (now: typeof model.value) => ({ itemId: now.itemId ? undefined : ['请选定一个事项'], reason: now.reason.trim() ? undefined : ['请填写理由'] })
const save = () =>
  call('POST', `/api/cases/${props.file.case.id}/drop-ground`, { ...model.value, violation: props.violation, version: props.file.case.version })
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" title="撤回清单事项" verb="撤回" next="如已据此从轻、减轻，须重新裁量。" :save="save" :check="check" @done="emit('done')">
    <FormField field="itemId" label="事项" required>
      <el-radio-group v-model="model.itemId" aria-label="事项">
        <el-radio v-for="one in aid.data.value?.grounds" :key="one.id" :value="one.itemId">{{ one.name }}</el-radio>
      </el-radio-group>
    </FormField>
    <FormField v-slot="{ id }" field="reason" label="理由" required><el-input :id="id" v-model="model.reason" type="textarea" :rows="3" /></FormField>
  </ActionDialog>
</template>
