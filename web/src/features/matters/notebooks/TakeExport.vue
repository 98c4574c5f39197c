<script setup lang="ts">
import { ref } from 'vue'
import { call } from '@/api/client'
import { asProblem, toProblem } from '@/api/problem'
import { readExport, type Exported } from '@/field/sending/exported'
import { sendFile, sendNotes, submit } from '@/field/sending/send'
import ActionDialog from '@/ui/ActionDialog.vue'
import FileChoice from '@/ui/FileChoice.vue'
import FormField from '@/ui/FormField.vue'

/** Brings in what a phone exported, by the same calls that the phone would have made. Begun again, it goes on where it was. */
const emit = defineEmits<{ done: [] }>()
const open = ref(false)
const model = ref({ name: '' })
const done = ref<number>()
let file: File | undefined

function choose(chosen: File) {
  file = chosen
  model.value = { name: chosen.name }
}

async function save() {
  const read = file && await readExport(file)
  if (!read) throw toProblem(422, { code: 'notebook-unfit', title: '请选择执法手机导出的 .qjx 文件；传到一半的文件不能用，请重新拷贝' })
  const { books, receipts } = read
  const all = books.flatMap(book => book.files).reduce((sum, one) => sum + one.parts, 1)
  let before = done.value = 0
  async function bring(book: Exported) {
    const { confirmed } = await sendNotes(book)
    for (const one of book.files) {
      if (!confirmed[one.id]) await sendFile(book, one, sent => { done.value = Math.floor((before + sent) * 100 / all); return true })
      before += one.parts
    }
    if (book.ended) await submit(book)
  }
  // What the server refuses holds up nothing else.
  const refused: string[] = []
  const note = (thrown: unknown) => { refused.push(asProblem(thrown).message) }
  for (const book of books) await bring(book).catch(note)
  for (const receipt of receipts) await call('POST', '/api/phone-services/exported', receipt).catch(note)
  if (refused.length === 0) return
  const title = `${books.length + receipts.length} 份中有 ${refused.length} 份没有收下：${[...new Set(refused)].join(' ')}`
  throw toProblem(422, { code: 'notebook-unfit', title })
}
</script>

<template>
  <el-button @click="open = true; done = undefined">收入手机导出的文件</el-button>
  <ActionDialog v-model="model" v-model:open="open" title="收入手机导出的文件" verb="收入" :save="save"
    next="文件是加密的，由服务器打开。已签字封存的成为检查笔录，其余的留作现场记录；责令改正和送达回证一并收入，已经传过的不会重复。" @done="emit('done')">
    <FormField v-slot="{ id }" field="name" label="导出的文件" required hint="在手机上点顶部的状态条，再点“导出加密文件”。">
      <FileChoice :id="id" accept=".qjx" @chosen="choose" />
    </FormField>
    <el-progress v-if="done !== undefined" :percentage="done" />
  </ActionDialog>
</template>
