<script setup lang="ts">
import { onBeforeUnmount, shallowRef } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { shortText } from '@/ui/format'

/** Shows what the phones on a task have sent so far, for users who follow the visit remotely. */
const { taskId } = defineProps<{ taskId: string }>()
const progress = shallowRef<Schemas['ReadProgressProgress']>()
const loadProgress = () => get(`/api/field/tasks/${taskId}/progress`).then(now => { progress.value = now }, () => {})
const timer = setInterval(() => void loadProgress(), 15_000)
void loadProgress()
onBeforeUnmount(() => clearInterval(timer))
</script>

<template>
  <p v-if="progress && !progress.notebooks.length" class="hint">手机端尚未上传现场记录。</p>
  <div v-for="book in progress?.notebooks" :key="book.id" class="card">
    <p class="line"><b>{{ book.personName }}的手机</b><span class="hint">{{ words.NotebookState[book.state].word }}</span></p>
    <progress v-if="book.writes && book.questions" :value="book.answered" :max="book.questions" />
    <p class="hint">已答 {{ book.answered }} 题，共 {{ book.questions }} 题；{{ shortText(book.heardAt) }} 上传</p>
    <p v-for="finding in book.findings" :key="finding" class="bad">{{ finding }}</p>
    <p v-if="book.signed.length">已签字：{{ book.signed.join('、') }}</p>
  </div>
  <template v-for="one in progress?.exhibits" :key="one.key">
    <figure v-if="one.shownFileId">
      <img :src="`/api/files/${one.shownFileId}`" :alt="one.subject ?? '照片'" loading="lazy"><figcaption class="hint">{{ one.subject }}</figcaption>
    </figure>
  </template>
</template>

<style scoped>
img { width: 100%; border-radius: 8px; }
</style>
