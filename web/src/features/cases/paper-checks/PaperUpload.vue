<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useRouter } from 'vue-router'
import { call } from '@/api/client'
import { asProblem } from '@/api/problem'
import type { Proposal } from '@/recognition/confirm/proposal'
import { proposeDecision, toDecisionText } from '@/recognition/papers/decision'
import ReadPaper from '@/recognition/ReadPaper.vue'
import type { ReadFile } from '@/recognition/scanText'
import RequestForm from '@/ui/RequestForm.vue'
import { reportUploads } from '@/ui/uploads'
import { useUnloadWarning } from '@/ui/useUnloadWarning'
import { fullText, plainText } from '@/ui/format'

/** A single uploaded paper opens with its findings. Several papers become a batch, whose table has a row for each file. */
const emit = defineEmits<{ batch: [name: string] }>()
const [MAX_BYTES, MAX_FILES] = [20 << 20, 500]
const router = useRouter()
const [files, folder] = [ref<HTMLInputElement>(), ref<HTMLInputElement>()]
const isPasteOpen = ref(false)
const progress = ref<{ done: number, total: number }>()
const failures = shallowRef<{ file?: File, batch?: string, why: string }[]>([])
const unsentFiles = computed(() => failures.value.filter(one => one.batch))
reportUploads(computed(() => ({ going: progress.value ? 1 : 0, failed: 0 })))
useUnloadWarning(() => progress.value !== undefined)

function onFilesChosen(input?: HTMLInputElement) {
  startUpload(input?.files)
  // Clears the input so that a corrected file can be chosen again under the same name.
  if (input) input.value = ''
}

function startUpload(list?: FileList | null) {
  if (progress.value) return
  // Skips Word's lock files and system files, which a folder may also contain.
  const all = Array.from(list ?? []).filter(file => !/^(~\$|\.|thumbs\.db$|desktop\.ini$)/i.test(file.name))
  const name = all[0]?.webkitRelativePath.split('/')[0]?.trim().slice(0, 40)
  if (all.length > MAX_FILES) failures.value = [{ why: `已选择 ${all.length} 个文件，一批最多 ${MAX_FILES} 个。请分批上传。` }]
  else if (all.length) void uploadFiles(all, all.length > 1 ? `${name || `${all.length}份文书`} ${fullText(Date.now())}` : undefined)
}

async function uploadFiles(all: File[], batch?: string) {
  failures.value = []
  if (batch) emit('batch', batch)
  for (const [done, file] of all.entries()) {
    progress.value = { done, total: all.length }
    const form = new FormData()
    // Truncates an oversized file: the server needs only enough bytes to report that it is too large.
    form.append('file', file.slice(0, MAX_BYTES + 1), file.name)
    if (batch) form.append('batch', batch)
    try {
      const { id } = await call('POST', '/api/paper-checks/files', form)
      if (!batch) await router.push(`/paper-checks/${id}`)
    }
    catch (thrown) { failures.value = [...failures.value, { file, batch, why: asProblem(thrown).message }] }
  }
  progress.value = undefined
}

async function checkScan(proposals: Proposal[], scans: ReadFile[]) {
  const text = toDecisionText(scans.flatMap(scan => scan.pages), proposals)
  const { id } = await call('POST', '/api/paper-checks', { text, scanName: scans[0].file.name })
  await router.push(`/paper-checks/${id}`)
}
</script>

<template>
  <div class="drop in-row" @dragover.prevent @drop.prevent="startUpload($event.dataTransfer?.files)">
    <input ref="files" type="file" class="only-read" multiple tabindex="-1" aria-hidden="true" @change="onFilesChosen(files)">
    <input ref="folder" type="file" class="only-read" webkitdirectory tabindex="-1" aria-hidden="true" @change="onFilesChosen(folder)">
    <el-button type="primary" :loading="progress !== undefined" @click="files?.click()">上传文书</el-button>
    <el-button :disabled="progress !== undefined" @click="folder?.click()">上传整个文件夹</el-button>
    <el-button @click="isPasteOpen = true">粘贴文字</el-button>
    <ReadPaper word="识别扫描件" verb="核查" multiple :propose="proposeDecision" :finish="checkScan">
      <template #button="{ choose, busy }"><el-button :disabled="busy" @click="choose">识别扫描件</el-button></template>
    </ReadPaper>
    <span v-if="progress" role="status">正在核查第 {{ progress.done + 1 }} 份，共 {{ progress.total }} 份，请勿关闭本页</span>
    <span v-else class="hint">
      处罚决定书或事先告知书，不限制作系统。Word（.docx）、有文字的 PDF、OFD 可直接上传；每份不超过 20 MB，一批不超过 {{ MAX_FILES }} 份。
    </span>
  </div>
  <div v-if="failures.length" class="failed" role="alert">
    <p v-for="({ file, why }, at) in failures.slice(0, 5)" :key="at"><b v-if="file">{{ plainText(file.name) }}：</b>{{ why }}</p>
    <el-button v-if="unsentFiles.length && !progress" size="small" @click="uploadFiles(unsentFiles.map(one => one.file!), unsentFiles[0]!.batch)">
      重新上传失败的 {{ unsentFiles.length }} 份
    </el-button>
  </div>
  <RequestForm v-model:open="isPasteOpen" path="/api/paper-checks" title="粘贴文书" verb="核查" next="文字仅在本局服务器处理"
    @done="answer => router.push(`/paper-checks/${(answer as { id: string }).id}`)" />
</template>

<style scoped>
.drop { padding: var(--gap-3); margin: var(--gap-2) var(--gap-4); border: 1px dashed #cfd7d3; border-radius: var(--radius); background: var(--surface); }
.drop .el-button { margin: 0; }
.failed { padding: var(--gap-2) var(--gap-3); margin: var(--gap-2) var(--gap-4); color: var(--overdue-text); background: #fbeeec; overflow-wrap: anywhere; }
</style>
