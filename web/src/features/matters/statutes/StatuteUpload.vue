<script setup lang="ts">
import { computed, ref } from 'vue'
import { call } from '@/api/client'
import { asProblem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import RequestForm from '@/ui/RequestForm.vue'
import StateTag from '@/ui/StateTag.vue'
import { reportUploads } from '@/ui/uploads'
import { plainText, sizeText } from '@/ui/format'

type ImportResult = Schemas['ImportStatuteImportResult']

/** Imports each chosen file as a draft, or shows why it failed. Pasted articles also become a draft, whose page then opens. */
const { largest } = defineProps<{ /** Bytes of one file. */ largest: number }>()
const input = ref<HTMLInputElement>()
const isPasteOpen = ref(false)
const uploads = ref<{ name: string, brought?: ImportResult, fault?: string }[]>([])
const pendingCount = computed(() => uploads.value.filter(one => !one.brought && !one.fault).length)
reportUploads(computed(() => ({ going: pendingCount.value, failed: 0 })))

async function importFiles(list?: FileList | null) {
  const [files, firstIndex] = [Array.from(list ?? []), uploads.value.length]
  // Clears the input, so that a corrected file can be chosen again under the same name.
  if (input.value) input.value.value = ''
  uploads.value.push(...files.map(({ name, size }) => ({ name, fault: size > largest ? `超过 ${sizeText(largest)}。请删去图片和附件后再导入。` : undefined })))
  for (const [at, file] of files.entries()) {
    const line = uploads.value[firstIndex + at]!
    if (line.fault) continue
    const form = new FormData()
    form.append('file', file, file.name)
    try { line.brought = await call('POST', '/api/statute-texts/files', form) }
    catch (thrown) { line.fault = asProblem(thrown).message }
  }
}
</script>

<template>
  <div class="drop in-row" @dragover.prevent @drop.prevent="importFiles($event.dataTransfer?.files)">
    <input ref="input" type="file" class="only-read" accept=".docx,.txt,.html,.htm" multiple tabindex="-1" aria-hidden="true"
      @change="importFiles(input?.files)">
    <el-button type="primary" :loading="pendingCount > 0" @click="input?.click()">导入法规文件</el-button>
    <el-button @click="isPasteOpen = true">粘贴条文</el-button>
    <span class="hint">从国家法律法规数据库下载的 Word 文档，或网页、文本文件。可一次选择或拖入多个，每个不超过 {{ sizeText(largest) }}。</span>
  </div>
  <ul class="unmarked" aria-live="polite">
    <li v-for="({ name, brought, fault }, at) in uploads" :key="at">
      <template v-if="brought">
        <StateTag :word="brought.faults.length ? '待补全' : '待第二人核对'" :tone="brought.faults.length ? 'bad' : 'near'" />
        <RouterLink :to="`/statute-texts/${brought.id}`">{{ plainText(brought.title) }}</RouterLink>
        <span class="hint">{{ brought.articles }} 条。{{ brought.faults[0] }}</span>
      </template>
      <template v-else>
        <StateTag :word="fault ? '未导入' : '正在读取'" :tone="fault ? 'bad' : 'blue'" /> {{ plainText(name) }} <span class="hint">{{ fault }}</span>
      </template>
    </li>
  </ul>
  <RequestForm v-model:open="isPasteOpen" path="/api/statute-texts" title="粘贴条文" verb="保存并预览" next="另一人核对后方可引用"
    @done="answer => $router.push(`/statute-texts/${(answer as ImportResult).id}`)" />
</template>

<style scoped>
.drop { padding: var(--gap-3); border: 1px dashed #cfd7d3; border-radius: var(--radius); }
li { display: flex; flex-wrap: wrap; align-items: baseline; gap: var(--gap-2); padding: var(--gap-2) 0; border-bottom: 1px solid var(--line); }
</style>
