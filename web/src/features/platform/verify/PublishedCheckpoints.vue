<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { get } from '@/api/client'
import { asProblem, type Problem } from '@/api/problem'
import { useLoad } from '@/ui/useLoad'
import { fullText, numberText } from '@/ui/format'
import { readCheckpoint } from './checkpoint'
import { toHex } from './merkle'
import { text, verifyKept, type Outcome } from './verify'

/** The log's checkpoints and keys. A visitor saves a checkpoint, and the browser can later verify the current log against it. */
const STORAGE_KEY = 'qingjian.checkpoint'
const latestLoad = useLoad(async () => {
  const [note, keys] = await Promise.all([text('/api/log/checkpoint'), text('/api/log/keys')])
  return { note, keys, size: readCheckpoint(note)?.size ?? 0 }
})
const before = ref<string>()
const history = useLoad(() => get('/api/log/checkpoints', { before: before.value }))
const savedNote = ref(localStorage.getItem(STORAGE_KEY) ?? '')
const justSaved = ref(false)
const outcome = shallowRef<Outcome>()
const problem = shallowRef<Problem>()
const busy = ref(false)
const answer = ref<HTMLElement>()
const hasPassed = computed(() => outcome.value?.steps.every(step => step.right) ?? false)

const toDataUrl = (note: string) => `data:text/plain;charset=utf-8,${encodeURIComponent(note)}`
const rootOf = (note: string) => toHex(readCheckpoint(note)?.root ?? new Uint8Array()).slice(0, 16)

// Only the first checkpoint is stored, because an older checkpoint is the one that a visitor cannot get again.
function saveCheckpoint(note: string) {
  if (localStorage.getItem(STORAGE_KEY) === null) localStorage.setItem(STORAGE_KEY, savedNote.value = note)
  justSaved.value = true
}

async function check(note: string) {
  busy.value = true
  outcome.value = problem.value = undefined
  try {
    outcome.value = await verifyKept(note)
  }
  catch (thrown) {
    problem.value = asProblem(thrown)
  }
  busy.value = false
  answer.value?.scrollIntoView({ block: 'nearest' })
}

async function checkFile(file: File | undefined) {
  if (file) await check(savedNote.value = await file.slice(0, 128 * 1024).text())
}

function showPageBefore(to?: string) {
  before.value = to
  void history.reload()
}
</script>

<template>
  <h1>存证检查点</h1>
  <p class="hint">检查点是本局对存证日志当时全部内容的签名。留存后，日后可核对历史记录是否被删除或改写。核对在您的浏览器中完成。</p>

  <section class="card">
    <h2>最新检查点</h2>
    <p v-if="latestLoad.problem.value" role="alert">{{ latestLoad.problem.value.message }}</p>
    <template v-else-if="latestLoad.data.value">
      <p>日志现有 {{ numberText(latestLoad.data.value.size) }} 条。</p>
      <pre>{{ latestLoad.data.value.note }}</pre>
      <a class="button" :href="toDataUrl(latestLoad.data.value.note)" :download="`检查点-${latestLoad.data.value.size}.txt`"
        @click="saveCheckpoint(latestLoad.data.value.note)">留存该检查点</a>
      <span v-if="justSaved" role="status"> 已下载为文件，请妥善保存。本浏览器已保存您留存的第一份检查点。</span>
    </template>
  </section>

  <form class="card" @submit.prevent="check(savedNote)">
    <h2>核对留存的检查点</h2>
    <label for="kept">粘贴留存的检查点</label>
    <textarea id="kept" v-model="savedNote" rows="6" spellcheck="false" />
    <div class="line">
      <button type="submit" class="button filled" :disabled="busy || !savedNote.trim()">{{ busy ? '正在核对…' : '核对' }}</button>
      <label>或选择文件 <input type="file" accept=".txt" @change="checkFile(($event.target as HTMLInputElement).files?.[0])"></label>
    </div>
    <div ref="answer" role="status">
      <p v-if="problem" class="wrong">{{ problem.message }}</p>
      <template v-else-if="outcome">
        <h3 class="gap-above" :class="hasPassed ? 'right' : 'wrong'">{{ hasPassed ? '核对通过：当前日志是该检查点的延续' : '核对未通过：请保存该检查点，向本局或上级机关反映' }}</h3>
        <ol><li v-for="step in outcome.steps" :key="step.title"><b>{{ step.title }}：{{ step.right ? '相符' : '不符' }}</b> {{ step.detail }}</li></ol>
      </template>
    </div>
  </form>

  <section class="card">
    <h2>历次检查点</h2>
    <p v-if="history.problem.value" role="alert">{{ history.problem.value.message }}</p>
    <p v-else-if="history.data.value?.checkpoints.length === 0">暂无。日志有新条目时，每小时的第一个检查点将在此列出。</p>
    <template v-else-if="history.data.value">
      <p class="hint">列出每小时的第一个检查点。时间由本局记录，不在签名之内。</p>
      <ul class="earlier">
        <li v-for="one in history.data.value.checkpoints" :key="one.at">
          <span>{{ fullText(one.at) }}</span><span>{{ numberText(one.size) }} 条</span><span class="root">{{ rootOf(one.note) }}…</span>
          <a :href="toDataUrl(one.note)" :download="`检查点-${one.size}.txt`">下载</a>
          <button type="button" class="link" :disabled="busy" @click="check(one.note)">核对</button>
        </li>
      </ul>
      <div class="line">
        <button v-if="before" type="button" class="button" @click="showPageBefore()">回到最新</button>
        <button v-if="history.data.value.more" type="button" class="button" @click="showPageBefore(history.data.value.checkpoints.at(-1)!.at)">更早的</button>
      </div>
    </template>
  </section>

  <section v-if="latestLoad.data.value" class="card">
    <h2>验证公钥</h2>
    <p class="hint">核验证据包时填写这些公钥，可排除整包被冒名重做。已更换的旧公钥仍予列出。</p>
    <pre>{{ latestLoad.data.value.keys }}</pre>
    <a class="button" :href="toDataUrl(latestLoad.data.value.keys)" download="公钥.txt">下载公钥</a>
  </section>
</template>

<style scoped>
.card { margin-top: var(--gap-4); overflow-wrap: anywhere; }
pre, textarea { font: 13px/1.5 var(--mono); white-space: pre-wrap; }
pre { padding: var(--gap-3); background: var(--page); }
textarea { display: block; width: 100%; padding: var(--gap-2); margin: 4px 0 var(--gap-3); border: 1px solid #82908a; border-radius: var(--radius); }
input { max-width: 100%; }
.line, .earlier li { display: flex; flex-wrap: wrap; gap: var(--gap-2) var(--gap-4); align-items: center; }
.button {
  display: inline-block; padding: 10px 20px; color: var(--accent); font: inherit; text-decoration: none; background: var(--surface);
  border: 1px solid var(--accent); border-radius: var(--radius); cursor: pointer;
}
.filled { color: #fff; background: var(--accent); }
button:disabled { opacity: .5; }
.link { padding: 8px 4px; color: var(--accent); font: inherit; background: none; border: 0; cursor: pointer; }
.right { color: var(--accent); } .wrong { color: var(--overdue-text); }
.earlier { padding: 0; list-style: none; font-variant-numeric: tabular-nums; }
.earlier li { border-top: 1px solid var(--line); }
.root { flex: 1; color: var(--ink-2); font-family: var(--mono); white-space: nowrap; }
</style>
