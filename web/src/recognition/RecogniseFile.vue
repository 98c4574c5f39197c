<script setup lang="ts">
import { ref } from 'vue'
import { toProblem } from '@/api/problem'
import { readableFiles } from './limits'
import ReadingState from './ReadingState.vue'
import { storeScanText } from './scanText'
import { useReading } from './useReading'

/** Beside a stored scan: reads its text and stores it for the search. */
const props = defineProps<{ id: string, name: string }>()
const emit = defineEmits<{ stored: [] }>()
const { progress, fault, read, cancel } = useReading()
const isStored = ref(false)
const isReadable = readableFiles.split(',').some(ending => props.name.toLowerCase().endsWith(ending))

async function fetchFile() {
  const response = await fetch(`/api/files/${props.id}`).catch(() => undefined)
  if (!response?.ok) throw toProblem(response?.status ?? 0, null)
  return response.blob()
}

const recognise = () => read(fetchFile(), async pages => {
  await storeScanText(props.id, pages)
  isStored.value = true
  emit('stored')
})
</script>

<template>
  <span v-if="isReadable" class="no-print">
    <span v-if="isStored" class="hint" role="status">文字已识别，可供搜索</span>
    <button v-else-if="!progress" type="button" class="as-link" title="识别后可按内容搜索到该文件" @click="recognise">识别文字</button>
    <ReadingState :progress="progress" :fault="fault" @cancel="cancel" />
  </span>
</template>
