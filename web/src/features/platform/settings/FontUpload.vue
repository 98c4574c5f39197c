<script setup lang="ts">
import { computed, ref } from 'vue'
import { call } from '@/api/client'
import { asProblem } from '@/api/problem'
import FileChoice from '@/ui/FileChoice.vue'
import FormField from '@/ui/FormField.vue'
import { reportUploads } from '@/ui/uploads'

/** Uploads one font immediately. The surrounding form waits until `done` has finished. */
const props = defineProps<{ done: () => Promise<void> }>()
const activeUploads = ref(0)
const fault = ref('')
const controlKey = ref(0)
reportUploads(computed(() => ({ going: activeUploads.value, failed: 0 })))

async function upload(file: File) {
  const form = new FormData()
  form.append('file', file)
  fault.value = ''
  activeUploads.value++
  try {
    await call('POST', '/api/settings/fonts/files', form)
    await props.done()
  }
  catch (thrown) {
    const problem = asProblem(thrown)
    fault.value = `${file.name}：${problem.errors.file?.[0] ?? problem.message}`
  }
  finally {
    activeUploads.value--
    // Recreates the file control, so that the same file can be chosen again.
    controlKey.value++
  }
}
</script>

<template>
  <FormField v-slot="{ id }" field="file" label="上传字体" hint="每次上传一个 .ttf、.ttc 或 .otf 文件。常见的公文字体上传后自动选用。">
    <FileChoice :id="id" :key="controlKey" accept=".ttf,.ttc,.otf" @chosen="upload" />
    <p v-if="fault" class="fault" role="alert">{{ fault }}</p>
  </FormField>
</template>
