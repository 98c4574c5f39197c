<script setup lang="ts">
import { computed, onBeforeUnmount, ref } from 'vue'
import { asProblem } from '@/api/problem'
import type { StoredFile } from '@/api/served'
import { upload } from '@/api/upload'
import { attachments } from '@/api/words'
import RecogniseFile from '@/recognition/RecogniseFile.vue'
import { reportUploads } from './uploads'
import { plainText, sizeText } from './format'

/** Uploads files, which are stored under their digest. A failed file stays listed with the reason and can be sent again. The enclosing form waits for all
 * uploads. */
const props = withDefaults(defineProps<{ multiple?: boolean, id?: string, mostBytes?: number }>(),
  { multiple: true, id: undefined, mostBytes: attachments.most })
const files = defineModel<StoredFile[]>({ required: true })

interface PendingUpload { key: number, file: File, part: number, fault?: string }
const transfers = ref<PendingUpload[]>([])
reportUploads(computed(() => ({ going: transfers.value.filter(one => !one.fault).length, failed: transfers.value.filter(one => one.fault).length })))
const controllers = new Map<number, AbortController>()
onBeforeUnmount(() => { for (const stop of controllers.values()) stop.abort() })
const input = ref<HTMLInputElement>()
const isDragOver = ref(false)
let nextKey = 0

function uploadFiles(list: FileList | null | undefined) {
  for (const file of list ?? []) void send(file)
  if (input.value) input.value.value = ''
}

async function send(file: File) {
  const key = nextKey++
  transfers.value.push({ key, file, part: 0 })
  const one = () => transfers.value.find(entry => entry.key === key)
  if (file.size > props.mostBytes) {
    one()!.fault = `文件 ${sizeText(file.size)}，超过上限 ${sizeText(props.mostBytes)}；请压缩或分开上传（编号 file-too-large）`
    return
  }
  const stop = new AbortController()
  controllers.set(key, stop)
  try {
    const stored = await upload(file, file.name, part => { const entry = one(); if (entry) entry.part = part }, stop.signal)
    files.value = props.multiple ? [...files.value, stored] : [stored]
    drop(key)
  }
  catch (thrown) {
    const problem = asProblem(thrown)
    const entry = one()
    if (entry) entry.fault = problem.message
  }
  finally { controllers.delete(key) }
}

function drop(key: number) {
  transfers.value = transfers.value.filter(entry => entry.key !== key)
  controllers.get(key)?.abort()
}

function retryUpload(entry: PendingUpload) {
  drop(entry.key)
  void send(entry.file)
}
</script>

<template>
  <div class="file-upload">
    <div class="drop in-row-wide" :class="{ over: isDragOver }" @dragover.prevent="isDragOver = true" @dragleave="isDragOver = false"
      @drop.prevent="isDragOver = false; uploadFiles($event.dataTransfer?.files)">
      <input :id="id" ref="input" type="file" class="only-read" :accept="attachments.endings.join(',')" :multiple="multiple" tabindex="-1" aria-hidden="true"
        @change="uploadFiles(($event.target as HTMLInputElement).files)">
      <el-button @click="input?.click()">选择文件</el-button>
      <span class="hint">或拖到此处；单个不超过 {{ sizeText(mostBytes) }}</span>
    </div>
    <ul v-if="files.length || transfers.length" class="unmarked gap-above">
      <li v-for="file in files" :key="file.id">
        <a :href="`/api/files/${file.id}`" download>{{ plainText(file.name) }}</a>
        <span class="hint">{{ sizeText(file.size) }}</span>
        <span class="code" :title="`SHA-256 ${file.sha256}`">{{ file.sha256?.slice(0, 12) }}</span>
        <RecogniseFile :id="file.id" :name="file.name" />
        <button type="button" class="as-link" :aria-label="`移除 ${file.name}`" @click="files = files.filter(one => one.id !== file.id)">移除</button>
      </li>
      <li v-for="entry in transfers" :key="entry.key" :class="{ bad: entry.fault }">
        <span>{{ plainText(entry.file.name) }}</span>
        <template v-if="entry.fault">
          <span class="fault">{{ entry.fault }}</span>
          <button type="button" class="as-link" @click="retryUpload(entry)">重传</button><button type="button" class="as-link"
            @click="drop(entry.key)">移除</button>
        </template>
        <template v-else>
          <progress :value="entry.part" max="1" :aria-label="`上传 ${entry.file.name}`" />
          <button type="button" class="as-link" :aria-label="`不上传 ${entry.file.name}`" @click="drop(entry.key)">取消上传</button>
        </template>
      </li>
    </ul>
  </div>
</template>

<style scoped>
.drop { padding: var(--gap-3); border: 1px dashed #cfd7d3; border-radius: var(--radius); }
.over { border-color: var(--accent); background: var(--accent-soft); }
li { display: flex; flex-wrap: wrap; align-items: baseline; gap: var(--gap-3); padding: 4px 0; border-bottom: 1px solid var(--line); overflow-wrap: anywhere; }
progress { accent-color: var(--accent); }
</style>
