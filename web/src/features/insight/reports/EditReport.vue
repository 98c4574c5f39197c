<script setup lang="ts">
import { ref } from 'vue'
import { call } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { showSuccess } from '@/ui/feedback'
import type { ReportView } from './report'

/** Edits the text of a draft report, section by section. */
const props = defineProps<{ report: ReportView }>()
const emit = defineEmits<{ done: [], cancel: [] }>()
const open = ref(true)
const model = ref({ sections: props.report.sections.map(one => ({ ...one })) })

async function save() {
  await call('PUT', `/api/reports/${props.report.head.id}`, { version: props.report.version, sections: model.value.sections })
  showSuccess('已保存')
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" title="修改文字" verb="保存" next="数字、表格和图均取自统计结果，无法在此修改。" :save="save" @done="emit('done')"
    @update:open="on => { if (!on) emit('cancel') }">
    <template v-for="(one, at) in model.sections" :key="at">
      <FormField v-slot="{ id }" :field="`sections[${at}].heading`" :label="`第${at + 1}部分标题`" required>
        <el-input :id="id" v-model="one.heading" maxlength="40" />
      </FormField>
      <FormField v-slot="{ id }" :field="`sections[${at}].text`" label="文字" required>
        <el-input :id="id" v-model="one.text" type="textarea" :autosize="{ minRows: 3, maxRows: 12 }" maxlength="8000" />
      </FormField>
    </template>
  </ActionDialog>
</template>
