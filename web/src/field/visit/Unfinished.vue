<script setup lang="ts">
import { computed, ref } from 'vue'
import { sizeText } from '@/ui/format'
import { aboutOf, dropFile, finishFile, partSize, storeFile } from '../notebook/files'
import type { Notebook } from '../notebook/notebook'
import { mediumWords } from '../notebook/notes'
import { say, useBusy } from '../ui/feedback'
import type { FileRow } from '../vault/store'

/** A file whose storing was interrupted. The officer chooses it again to complete it, or keeps the stored part, marked as partial. */
const { book, row } = defineProps<{ book: Notebook, row: FileRow }>()
const name = ref('')
const isConfirming = ref(false)
void aboutOf(book, row).then(about => { name.value = about.name })
const hasAllParts = computed(() => row.size > 0 && row.parts * partSize >= row.size)
const { busy, run } = useBusy()

function resumeStoring(event: Event) {
  const input = event.target as HTMLInputElement
  const file = input.files?.[0]
  input.value = ''
  return file && run(() => storeFile(book, file, row.medium, null, undefined, row).then(() => say('已存入手机')))
}
</script>

<template>
  <div class="card">
    <b class="near">{{ mediumWords[row.medium] }} {{ name }} 保存中断</b>
    <template v-if="row.size">
      <progress :value="row.parts * partSize" :max="row.size" />
      <p class="hint">共 {{ sizeText(row.size) }}，已存 {{ sizeText(Math.min(row.size, row.parts * partSize)) }}。</p>
      <label v-if="!hasAllParts" class="button">{{ busy ? '正在保存…' : '重新选择文件并继续保存' }}<input type="file" hidden :disabled="busy" @change="resumeStoring"></label>
    </template>
    <div class="pair">
      <button type="button" class="plain" :disabled="busy" @click="run(() => finishFile(book, row, hasAllParts))">{{ hasAllParts ? '完成保存'
        : '保留已保存的部分' }}</button>
      <button type="button" class="plain" :disabled="busy"
        @click="isConfirming ? run(() => dropFile(row.id)) : isConfirming = true">{{ isConfirming ? '再次点击确认删除' : '放弃草稿' }}</button>
    </div>
  </div>
</template>
