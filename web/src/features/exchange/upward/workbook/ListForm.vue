<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { plainText } from '@/ui/format'
import { optionsOf } from '@/ui/tone'
import { nameColumn, type ListRule, type Target } from './workbook'

/** Chooses what a block of rows lists, and the field of each of its columns. */
const props = defineProps<{ subjects: readonly Schemas['SetUpWorkbookSubject'][], initial: ListRule, /** Its first row. */ targets: readonly Target[] }>()
const emit = defineEmits<{ apply: [list: ListRule] }>()

const [typed, empty] = ['每期手填', '留空']
const list = ref({ ...props.initial })
const fields = ref<Record<number, string>>(Object.fromEntries(props.initial.columns.map(one => [one.column, one.field || typed])))
const only = ref({ field: props.initial.only?.field, text: props.initial.only?.text ?? '' })
const subject = computed(() => props.subjects.find(one => one.name === list.value.subject))
const choices = computed(() => [typed, empty, '序号', ...subject.value?.fields ?? []])

function chooseSubject(name: string) {
  list.value.subject = name
  list.value.dayField = subject.value?.days[0] ?? ''
  if (!choices.value.includes(only.value.field ?? '')) only.value = { field: undefined, text: '' }
  for (const { column, headings } of props.targets)
    fields.value[column] = [...headings, fields.value[column]].find(field => field && choices.value.includes(field)) ?? typed
}
function apply() {
  const columns = props.targets.map(({ column }) => ({ column, field: fields.value[column] ?? empty })).filter(one => one.field !== empty)
  emit('apply', {
    ...list.value,
    only: only.value.field ? { field: only.value.field, text: only.value.text.trim() } : null,
    columns: columns.map(one => (one.field === typed ? { ...one, field: '' } : one)),
  })
}
</script>

<template>
  <p class="hint">第 {{ list.firstRow }} 至 {{ list.lastRow }} 行，每行一条记录，行数不足时自动增加。</p>
  <el-select :model-value="subject?.name" placeholder="选择明细内容" aria-label="明细内容" @update:model-value="chooseSubject"
    :options="optionsOf(subjects.map(one => one.name))" />
  <template v-if="subject">
    <div v-if="subject.days.length" class="pair">
      <el-select v-model="list.dayField" aria-label="统计所依据的日期"><el-option v-for="day in subject.days" :key="day" :value="day" :label="`按${day}`" /></el-select>
      <el-select v-model="list.span" aria-label="时段" :options="optionsOf(words.FormSpan)" />
    </div>
    <div class="pair">
      <el-select v-model="only.field" clearable filterable placeholder="筛选项目（选填）" aria-label="筛选项目" :options="optionsOf(subject.fields)" />
      <el-input v-if="only.field" v-model="only.text" maxlength="100" placeholder="包含的文字" aria-label="包含的文字" />
    </div>
    <div v-for="{ column, headings } in targets" :key="column" class="pair">
      <span>{{ nameColumn(column) }} {{ plainText(headings[0] ?? '') }}</span>
      <el-select v-model="fields[column]" size="small" filterable :placeholder="empty" :aria-label="`${nameColumn(column)}列`" :options="optionsOf(choices)" />
    </div>
  </template>
  <el-button type="primary" :disabled="!subject" @click="apply">应用到这些行</el-button>
</template>

<style scoped>
.pair { display: grid; grid-template-columns: 1fr 1fr; align-items: center; gap: var(--gap-2); font-size: 13px; }
</style>
