<script setup lang="ts">
import { ref, watch } from 'vue'
import { call } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { sayRule, type LabelRule } from './rule'

/** 存为标签: saves the filters of the source list under a name. */
const props = defineProps<{ rule: LabelRule }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()
const model = ref({ name: '', note: '' })
watch(open, now => { if (now) model.value = { name: '', note: '' } })
const save = () => call('POST', '/api/labels', { ...model.value, rule: props.rule, version: 0 })
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" title="存为标签" verb="保存" next="符合条件的污染源自动带上标签，不再符合的自动移除。" :save="save" @done="emit('done')">
    <FormField field="rule" label="条件"><p>{{ sayRule(rule) || '暂无条件，请先在列表上方筛选。' }}</p></FormField>
    <FormField v-slot="{ id }" field="name" label="标签名称" required><el-input :id="id" v-model="model.name" maxlength="20" placeholder="例如：沿江化工" /></FormField>
    <FormField v-slot="{ id }" field="note" label="说明"><el-input :id="id" v-model="model.note" maxlength="200" /></FormField>
  </ActionDialog>
</template>
