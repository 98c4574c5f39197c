<script setup lang="ts">
import { ref } from 'vue'
import { base64Of } from '@/ui/base64'
import FileChoice from '@/ui/FileChoice.vue'

/** Files of keys and certificates. They are sent inside the request and not uploaded, because a stored file is not encrypted. */
defineProps<{ id: string }>()
const files = defineModel<{ name: string, content: string }[]>({ required: true })
const fault = ref('')

async function add(file: File) {
  fault.value = file.size > 64 * 1024 ? `${file.name} 过大，疑似不是证书文件，请重新选择。` : ''
  if (fault.value) return
  const content = await base64Of(file)
  files.value = [...files.value.filter(each => each.content !== content), { name: file.name, content }]
}
</script>

<template>
  <div class="files in-row">
    <FileChoice :id="id" accept="" @chosen="add" />
    <el-tag v-for="file in files" :key="file.content" closable @close="files = files.filter(each => each !== file)">{{ file.name }}</el-tag>
  </div>
  <p v-if="fault" class="fault" role="alert">{{ fault }}</p>
</template>

<style scoped>
.files :deep(.hint) { display: none; }
</style>
