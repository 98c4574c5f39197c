<script setup lang="ts">
import { computed } from 'vue'
import { asked } from '@/ui/answers'
import FormFields from '@/ui/FormFields.vue'
import type { RecordContent, RecordFileView } from './record'

/** The checklist of the industry, as it was frozen on this record. */
const props = defineProps<{ file: RecordFileView }>()
const emit = defineEmits<{ photo: [] }>()
const content = defineModel<RecordContent>({ required: true })
const questions = computed(() => props.file.checklist ? asked(props.file.checklist, content.value.answers)
  .filter(one => one.question.answerType !== 'note') : [])
const countPhotos = (question: string) => props.file.photos.filter(photo => photo.itemId === question).length
const answeredCount = computed(() => questions.value.filter(one => one.answer?.answer || countPhotos(one.question.id)).length)
</script>

<template>
  <template v-if="file.checklist">
    <p class="hint">{{ file.checklist.title }} 第 {{ file.checklist.version }} 版 · 已答 {{ answeredCount }} / {{ questions.length }}；本笔录固定使用该版本。</p>
    <FormFields v-model="content.answers" :form="file.checklist" :photos="countPhotos" offers-facts @photo="emit('photo')" />
  </template>
</template>
