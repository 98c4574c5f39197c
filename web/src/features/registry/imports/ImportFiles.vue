<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { call, callWith, fetchFile, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { numberText, plainText } from '@/ui/format'
import JudgingProgress from './JudgingProgress.vue'
import UndoImport from './UndoImport.vue'
import VerdictSums from './VerdictSums.vue'

/** Imports many files as one batch: they are uploaded one by one and checked in the background, doubts are settled once for all files, and all are imported
 * together. */
const props = defineProps<{
  kind: string
  /** Files to upload; empty if the batch already exists. */
  files: readonly File[]
  id?: string
  /** True if one of the batch's files was opened in the meantime, so that the waiting files are checked again. */
  again: boolean
}>()
const emit = defineEmits<{ begun: [id: string], open: [file: File], leave: [] }>()
const view = shallowRef<Schemas['ManyFilesView']>()
const sentCount = ref(0)
const isUploading = ref(!props.id)
const unsentNames = ref<string[]>([])
const judge = ref(true)
const isImporting = ref(false)
const answers = ref<Record<number, string | undefined>>({})
const batchId = ref(props.id ?? '')
const setView = (now?: Schemas['ManyFilesView']) => { view.value = now ?? view.value }
const reloadView = async () => setView(await perform(() => get(`/api/imports/batches/${batchId.value}/files`)))

async function uploadFiles() {
  for (const file of props.files) {
    const body = new FormData()
    body.append('file', file, file.name)
    body.append('path', file.webkitRelativePath || file.name)
    if (batchId.value) body.append('batchId', batchId.value)
    const added = await perform(() => call('POST', `/api/imports/${props.kind}/files`, body))
    if (added) batchId.value = added.id
    else if (unsentNames.value.push(file.name) > 4) break
    sentCount.value++
  }
  unsentNames.value.push(...props.files.slice(sentCount.value + 1).map(file => file.name))
  isUploading.value = false
  if (!batchId.value) return emit('leave')
  emit('begun', batchId.value)
  await check()
}

async function check() {
  const givenAnswers = (view.value?.sum.doubts ?? []).flatMap(({ title, typed, options }, at) =>
    answers.value[at] ? [{ title, typed, options, chosen: answers.value[at] }] : [])
  answers.value = {}
  isImporting.value = false
  await perform(() => call('POST', `/api/imports/batches/${batchId.value}/files/check`, { answers: givenAnswers }))
  await reloadView()
}

async function importFiles() {
  isImporting.value = true
  await perform(() => callWith(`/api/imports/batches/${batchId.value}/files/take`, { judge: judge.value }))
  await reloadView()
}

async function openFile(number: number) {
  const file = await perform(() => fetchFile(`/api/imports/batches/${batchId.value}/files/${number}`))
  if (file) emit('open', file)
}
const leaveOut = async (number: number) => setView(await perform(() => call('POST', `/api/imports/batches/${batchId.value}/files/${number}/leave`)))

void (isUploading.value ? uploadFiles() : props.again ? check() : reloadView())
useLive('imports', () => { if (view.value?.working) void reloadView() })

const sum = computed(() => view.value!.sum)
const countOver = (check: Schemas['FileCheck']) => (check.verdicts.exceeded ?? 0) + (check.verdicts.daysExceeded ?? 0)
const answerCount = computed(() => Object.values(answers.value).filter(Boolean).length)
</script>

<template>
  <section v-if="isUploading || !view || view.working" class="card" aria-label="进度">
    <h2>{{ isUploading ? '正在上传' : isImporting ? '正在导入' : '正在读取和检查' }}</h2>
    <el-progress :percentage="Math.floor(isUploading ? sentCount / files.length * 100 : view ? 100 - view.filesLeft / view.files * 100 : 0)"
      :stroke-width="10" />
    <p v-if="isUploading" class="hint">已上传 {{ sentCount }} 个，共 {{ files.length }} 个文件。请勿关闭此页。</p>
    <p v-else-if="view" class="hint">共 {{ view.files }} 个文件，剩余 {{ view.filesLeft }} 个；已写入 {{ numberText(view.taken, 0) }} 行。可离开此页，之后在导入页继续办理。</p>
  </section>
  <section v-else class="files" aria-label="一批文件">
    <header>
      <h2>
        {{ view.files }} 个文件，{{ sum.good || !view.taken ? `可导入 ${numberText(sum.good, 0)} 行` : `已导入 ${numberText(view.taken, 0)} 行` }}<template
          v-if="countOver(sum)">：<span class="over fault">{{ countOver(sum) }} 项超标</span></template><template
          v-if="view.filesWaiting">，<span class="open caution">{{ view.filesWaiting }} 个文件待核对</span></template>
      </h2>
      <p class="hint">
        {{ plainText(view.name) }} · {{ view.taken ? `已写入 ${view.taken} 行` : '尚未写入' }} ·
        <button type="button" class="as-link" @click="emit('leave')">更换其他文件</button>
      </p>
      <p v-if="unsentNames.length" class="over fault"
        role="alert">上传失败：{{ unsentNames.slice(0, 10).map(plainText).join('、') }}，共 {{ unsentNames.length }} 个。请另行上传。</p>
    </header>
    <div class="beside">
      <div class="card list">
        <table class="ruled">
          <thead><tr><th>文件</th><th>可导入</th><th>已有</th><th>待定</th><th>退回</th><th>超标</th><th>说明</th><th>操作</th></tr></thead>
          <tbody>
            <tr v-for="{ number, name, kept, waits, check: one } in view.shown" :key="number" :class="{ waits }">
              <td>{{ plainText(name) }}</td>
              <td>{{ one.good || '' }}</td><td>{{ one.known || '' }}</td><td>{{ one.waiting || '' }}</td><td>{{ one.refused || '' }}</td>
              <td class="over fault">{{ countOver(one) || '' }}</td>
              <td>{{ plainText(one.problem ?? (one.waiting ? '待确认右侧问题' : one.remarks[0] ?? '')) }}</td>
              <td>
                <button v-if="kept" type="button" class="as-link" @click="openFile(number)">查看原表</button>
                <button v-if="waits" type="button" class="as-link" @click="leaveOut(number)">其余不导入</button>
              </td>
            </tr>
          </tbody>
        </table>
        <p v-if="view.shown.length < view.files" class="hint">此处列出待核对及有超标数据的前 {{ view.shown.length }} 个文件；统计数字包含全部文件。</p>
      </div>
      <aside>
        <section v-if="sum.doubts.length" class="card asks" aria-label="待确认的写法">
          <h3>{{ sum.doubts.length }} 个问题 <span class="hint">写法确认一次后长期沿用；是否导入仅针对本批文件</span></h3>
          <div class="scroll">
            <label v-for="(doubt, at) in sum.doubts" :key="at">
              <b>{{ doubt.typed ? `“${plainText(doubt.typed)}”` : '' }}{{ doubt.title || '该列' }}，{{ doubt.rows }} 行</b>
              <span class="hint">{{ plainText(doubt.why) }}</span>
              <el-select v-model="answers[at]" size="small" clearable placeholder="请选择" :aria-label="`“${plainText(doubt.typed)}”的含义`">
                <el-option v-for="option in doubt.options" :key="option" :value="option" :label="plainText(option)" />
              </el-select>
            </label>
          </div>
          <el-button :disabled="!answerCount" @click="check">{{ answerCount ? `按以上 ${answerCount} 项选择重新检查` : '请先选定答案' }}</el-button>
        </section>
        <VerdictSums :counts="sum.verdicts" :remarks="sum.remarks" />
        <section class="card take" aria-label="导入">
          <template v-if="sum.good || view.filesLeft">
            <el-checkbox v-model="judge">导入后判定</el-checkbox>
            <el-button type="primary" @click="importFiles">
              {{ view.filesLeft ? `继续导入剩余的 ${view.filesLeft} 个文件` : `导入${judge ? '并判定' : ''} ${numberText(sum.good, 0)} 行` }}
            </el-button>
            <span class="hint">未确认的行暂时保留；导入后可整批撤销</span>
          </template>
          <el-button v-if="view.filesWaiting || sum.remarks.length" @click="check">已补全档案，重新检查</el-button>
          <template v-if="view.taken">
            <JudgingProgress :id="view.id" :key="view.taken" />
            <UndoImport :id="view.id" :kind="kind" @done="emit('leave')" />
          </template>
        </section>
      </aside>
    </div>
  </section>
</template>

<style scoped>
.files, aside, .asks, .take, .asks label { display: flex; flex-direction: column; gap: var(--gap-2); min-width: 0; }
.files h2 { font-size: 22px; }
.beside { display: flex; flex-wrap: wrap; align-items: flex-start; gap: var(--gap-3); } aside { flex: 1 1 300px; }
.list { flex: 100 1 560px; min-width: 0; max-height: calc(100vh - 200px); padding: 0; overflow: auto; } .list p { padding: var(--gap-2) 14px; }
td:first-child { min-width: 160px; overflow-wrap: anywhere; }
th { position: sticky; top: 0; background: var(--page); white-space: nowrap; } td:last-child { white-space: nowrap; }
td button + button { margin-left: var(--gap-2); }
.waits td { background: #fffaf0; } td.over { font-weight: 600; }
.asks { border-left: 3px solid var(--near); background: #fffaf0; } .asks .hint { font-weight: 400; }
.scroll { max-height: 280px; overflow: auto; } .asks label { gap: 2px; margin-bottom: var(--gap-2); font-size: 13px; }
.take:empty { display: none; } .take .el-button + .el-button { margin-left: 0; }
</style>
