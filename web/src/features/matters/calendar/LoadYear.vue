<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { call, get } from '@/api/client'
import { asProblem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import ActionDialog from '@/ui/ActionDialog.vue'
import FileChoice from '@/ui/FileChoice.vue'
import FormField from '@/ui/FormField.vue'
import { showSuccess } from '@/ui/feedback'
import { monthAndDay, plainText } from '@/ui/format'
import { base64Of } from '@/ui/base64'
import { changedDays, type LoadedYear } from './calendar'

/** An administrator chooses the calendar file of a year and previews the parsed days. The deadlines that the calendar moves are reported after loading. */
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ loaded: [LoadedYear] }>()
const emptyModel = () => ({ file: '', provisional: false, document: '' })
const model = ref(emptyModel())
let answer: LoadedYear | undefined

const preview = shallowRef<Schemas['LoadCalendarYearUnderstood']>()
const fault = ref('')
const warning = ref('')
const lines = computed(() => {
  const daysByTitle = new Map<string, string[]>()
  for (const { date, workday, name } of preview.value?.days ?? []) {
    const title = workday ? '周末上班' : `${plainText(name)}放假`
    daysByTitle.set(title, [...daysByTitle.get(title) ?? [], monthAndDay(date)])
  }
  return [...daysByTitle]
})

async function replacementWarning({ year, days }: Schemas['LoadCalendarYearUnderstood']) {
  if (!(await get('/api/calendar')).some(one => one.year === year && !one.provisional)) return ''
  const existingYear = await get(`/api/calendar/${year}`)
  const changed = changedDays(existingYear.days, days).map(day => `${monthAndDay(day.date)}改为${day.workday ? '休息' : '上班'}`)
  return `${year}年已有正式的工作日历，载入后将被替换：${changed.join('、') || '工作日没有变化'}。`
}
async function previewFile(file: File) {
  [preview.value, fault.value, warning.value] = [undefined, '', '']
  model.value.file = await base64Of(file)
  try {
    const parsed = await call('POST', '/api/calendar/preview', { file: model.value.file })
    warning.value = await replacementWarning(parsed)
    preview.value = parsed
  }
  catch (thrown) { fault.value = asProblem(thrown).message }
}
async function save() {
  answer = await call('POST', '/api/calendar', { text: null, file: model.value.file, provisional: model.value.provisional, document: model.value.document })
}
function onLoaded() {
  showSuccess(`已载入${answer!.year}年工作日历，重算期限 ${answer!.moved.length} 项。`)
  model.value = emptyModel()
  preview.value = undefined
  emit('loaded', answer!)
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" title="载入工作日历" verb="载入" next="涉及该年度的未到期及未办结期限将立即重算，原日期记入办理记录。" :save="save" @done="onLoaded">
    <FormField v-slot="{ id }" field="text" label="日历文件" required hint="Excel、WPS 表格、CSV 或 JSON，一次一个年份。列名：日期、是否工作日（或类型）、名称。列出全年，或只列放假和调休的日子。">
      <FileChoice :id="id" accept=".xlsx,.xls,.csv,.txt,.json" @chosen="previewFile" />
    </FormField>
    <p v-if="fault" class="fault gap-below" role="alert">{{ fault }}</p>
    <section v-else-if="preview && model.file" class="read" aria-label="读到的内容">
      <b>已读取 {{ preview.year }} 年的安排，请对照通知核对</b>
      <p v-if="warning" class="fault gap-below" role="status">{{ warning }}</p>
      <p v-for="[title, days] in lines" :key="title">{{ title }}：{{ days.join('、') }}</p>
    </section>
    <FormField v-slot="{ id }" field="provisional" label="性质">
      <el-checkbox :id="id" v-model="model.provisional">暂定：国务院办公厅尚未发布该年度的安排（据此算出的日期标“暂定”，不印在文书上）</el-checkbox>
    </FormField>
    <FormField v-slot="{ id }" field="document" label="依据" required>
      <el-input :id="id" v-model="model.document" :placeholder="model.provisional ? '例如：按周末和固定日期的节日推算' : '例如：国务院办公厅关于2027年部分节假日安排的通知'" />
    </FormField>
  </ActionDialog>
</template>

<style scoped>
.read { margin-bottom: var(--gap-3); padding: var(--gap-2) var(--gap-3); background: var(--page); font-size: 13px; }
</style>
