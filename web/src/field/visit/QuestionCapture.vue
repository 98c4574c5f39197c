<script setup lang="ts">
import { computed } from 'vue'
import type { Asked } from '@/ui/answers'
import type { Notebook } from '../notebook/notebook'
import { provedBy } from '../notebook/sentences'
import Capture from './Capture.vue'

/** Takes a photo or film for a question. The question supplies the caption until the officer edits it. */
const { item } = defineProps<{ book: Notebook, item: Asked, medium: 'photo' | 'film' }>()
const subject = computed(() => item.question.answerType === 'photo' ? item.question.question : item.question.group || '现场')
</script>

<template>
  <Capture :book="book" :medium="medium" :word="medium === 'photo' ? '拍照' : '录像'" :item-id="item.question.id" :subject="subject"
    :proves="provedBy(item.question, item.answer)" />
</template>
