<script setup lang="ts">
import { ref, watch } from 'vue'
import { call } from '@/api/client'
import { asProblem } from '@/api/problem'
import FormField from '@/ui/FormField.vue'
import { sizeText } from '@/ui/format'

/** Field for a folder on the server, with a button that tests it. */
defineProps<{ field: string, label: string, hint: string, required?: boolean }>()
const folder = defineModel<string>({ required: true })
const testResult = ref<{ text: string, tone: string }>()
watch(folder, () => { testResult.value = undefined })

async function testFolder() {
  try {
    const { free, besideData } = await call('POST', '/api/settings/backup/try', { folder: folder.value })
    const sameDiskNote = besideData ? '该目录与数据位于同一块磁盘，磁盘损坏时将同时丢失。' : ''
    testResult.value = { text: `可写入，剩余 ${sizeText(free)}。${sameDiskNote}`, tone: besideData ? 'near' : 'good' }
  }
  catch (thrown) {
    const problem = asProblem(thrown)
    testResult.value = { text: problem.errors.folder?.[0] ?? problem.title, tone: 'bad' }
  }
}
</script>

<template>
  <FormField v-slot="{ id }" :field="field" :label="label" :hint="hint" :required="required">
    <div class="line"><el-input :id="id" v-model="folder" /><el-button :disabled="!folder.trim()" @click="testFolder">测试</el-button></div>
    <p v-if="testResult" :class="testResult.tone" role="status">{{ testResult.text }}</p>
  </FormField>
</template>

<style scoped>
.line { display: grid; grid-template-columns: minmax(0, 1fr) auto; gap: var(--gap-2); }
.good { color: var(--in-time-text); } .near { color: var(--near-text); } .bad { color: var(--overdue-text); }
</style>
