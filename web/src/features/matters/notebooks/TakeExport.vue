<script setup lang="ts">
import { ref } from 'vue'
import { call } from '@/api/client'
import { asProblem, toProblem } from '@/api/problem'
import { readExport, type Exported } from '@/field/sending/exported'
import { sendFile, sendNotes, submit } from '@/field/sending/send'
import ActionDialog from '@/ui/ActionDialog.vue'
import FileChoice from '@/ui/FileChoice.vue'
import FormField from '@/ui/FormField.vue'

/** Imports a file exported by a phone, using the API calls that the phone would have made. A repeated import resumes where the last one stopped. */
const emit = defineEmits<{ done: [] }>()
const open = ref(false)
const model = ref({ name: '' })
const percentDone = ref<number>()
let file: File | undefined

function chooseFile(chosen: File) {
  file = chosen
  model.value = { name: chosen.name }
}

async function save() {
  const exportData = file && await readExport(file)
  if (!exportData) throw toProblem(422, { code: 'notebook-unfit', title: '请选择执法手机导出的 .qjx 文件；不完整的文件无法使用，请重新拷贝' })
  const { books, receipts } = exportData
  const totalParts = books.flatMap(book => book.files).reduce((sum, one) => sum + one.parts, 1)
  let partsSent = percentDone.value = 0
  async function uploadNotebook(book: Exported) {
    const { confirmed } = await sendNotes(book)
    for (const one of book.files) {
      if (!confirmed[one.id]) await sendFile(book, one, sent => { percentDone.value = Math.floor((partsSent + sent) * 100 / totalParts); return true })
      partsSent += one.parts
    }
    if (book.ended) await submit(book)
  }
  // An item that the server rejects does not block the others.
  const refusalTexts: string[] = []
  const recordRefusal = (thrown: unknown) => { refusalTexts.push(asProblem(thrown).message) }
  for (const book of books) await uploadNotebook(book).catch(recordRefusal)
  for (const receipt of receipts) await call('POST', '/api/phone-services/exported', receipt).catch(recordRefusal)
  if (refusalTexts.length === 0) return
  const title = `${books.length + receipts.length} 份中有 ${refusalTexts.length} 份未能导入：${[...new Set(refusalTexts)].join(' ')}`
  throw toProblem(422, { code: 'notebook-unfit', title })
}
</script>

<template>
  <el-button @click="open = true; percentDone = undefined">导入手机记录</el-button>
  <ActionDialog v-model="model" v-model:open="open" title="导入手机记录" verb="导入" :save="save"
    next="文件已加密，由服务器解密。已签字封存的记录生成检查笔录，其余留作现场记录；责令改正和送达回证一并导入，已上传的内容不会重复导入。" @done="emit('done')">
    <FormField v-slot="{ id }" field="name" label="导出的文件" required hint="请在手机上点击顶部的状态条，再点击“导出加密文件”。">
      <FileChoice :id="id" accept=".qjx" @chosen="chooseFile" />
    </FormField>
    <el-progress v-if="percentDone !== undefined" :percentage="percentDone" />
  </ActionDialog>
</template>
