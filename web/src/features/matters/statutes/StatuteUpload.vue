<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { call } from '@/api/client'
import { asProblem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import RequestForm from '@/ui/RequestForm.vue'
import StateTag from '@/ui/StateTag.vue'
import { reportUploads } from '@/ui/uploads'
import { plainText, sizeText } from '@/ui/format'

type Brought = Schemas['ImportStatuteImportResult']

/** Each chosen file becomes a draft, or says why not. Pasted articles become one too, and its page opens. */
const { largest } = defineProps<{ /** Bytes of one file. */ largest: number }>()
const router = useRouter()
const input = ref<HTMLInputElement>()
const pasting = ref(false)
const sent = ref<{ name: string, brought?: Brought, fault?: string }[]>([])
const going = computed(() => sent.value.filter(one => !one.brought && !one.fault).length)
reportUploads(computed(() => ({ going: going.value, failed: 0 })))

async function send(list?: FileList | null) {
  const [files, first] = [Array.from(list ?? []), sent.value.length]
  // A file that was mended can be chosen again under its old name.
  if (input.value) input.value.value = ''
  sent.value.push(...files.map(({ name, size }) => ({ name, fault: size > largest ? `超过 ${sizeText(largest)}。请删去图片和附件后再导入。` : undefined })))
  for (const [at, file] of files.entries()) {
    const line = sent.value[first + at]!
    if (line.fault) continue
    const form = new FormData()
    form.append('file', file, file.name)
    try { line.brought = await call('POST', '/api/statute-texts/files', form) }
    catch (thrown) { line.fault = asProblem(thrown).message }
  }
}
</script>

<template>
  <div class="drop" @dragover.prevent @drop.prevent="send($event.dataTransfer?.files)">
    <input ref="input" type="file" class="only-read" accept=".docx,.txt,.html,.htm" multiple tabindex="-1" aria-hidden="true" @change="send(input?.files)">
    <el-button type="primary" :loading="going > 0" @click="input?.click()">导入法规文件</el-button>
    <el-button @click="pasting = true">粘贴条文</el-button>
    <span class="hint">从国家法律法规数据库下载的 Word 文档，或者网页、文本文件。可以一次选择或者拖入多个，每个不超过 {{ sizeText(largest) }}。</span>
  </div>
  <ul aria-live="polite">
    <li v-for="({ name, brought, fault }, at) in sent" :key="at">
      <template v-if="brought">
        <StateTag :word="brought.faults.length ? '待补全' : '待第二人核对'" :tone="brought.faults.length ? 'bad' : 'near'" />
        <RouterLink :to="`/statute-texts/${brought.id}`">{{ plainText(brought.title) }}</RouterLink>
        <span class="hint">{{ brought.articles }} 条。{{ brought.faults[0] }}</span>
      </template>
      <template v-else>
        <StateTag :word="fault ? '没有导入' : '正在读取'" :tone="fault ? 'bad' : 'blue'" /> {{ plainText(name) }} <span class="hint">{{ fault }}</span>
      </template>
    </li>
  </ul>
  <RequestForm v-model:open="pasting" path="/api/statute-texts" title="粘贴条文" verb="保存并预览" next="另一人核对后才能引用"
    @done="answer => router.push(`/statute-texts/${(answer as Brought).id}`)" />
</template>

<style scoped>
.drop {
  display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); padding: var(--gap-3);
  border: 1px dashed #cfd7d3; border-radius: var(--radius);
}
ul { margin: 0; padding: 0; list-style: none; }
li { display: flex; flex-wrap: wrap; align-items: baseline; gap: var(--gap-2); padding: var(--gap-2) 0; border-bottom: 1px solid var(--line); }
</style>
