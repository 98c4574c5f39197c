<script setup lang="ts">
import { computed, nextTick, onMounted, ref, shallowRef } from 'vue'
import { useRoute } from 'vue-router'
import { get, postBytes } from '@/api/client'
import { asProblem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import FileChoice from '@/ui/FileChoice.vue'
import { dayText, fullText } from '@/ui/format'
import { digestOf } from './fileDigest'

/** Verifies a paper by its check code or by its sealed file. The result names no party or person. */
type CheckedPaper = Schemas['CheckPaperChecked']
const route = useRoute()
const digest = ref(String(route.query.d ?? ''))
const number = ref(String(route.query.n ?? ''))
const paper = shallowRef<CheckedPaper>()
const sealCheck = shallowRef<Schemas['CheckSealedFileAnswer']>()
const problem = ref('')
const result = ref<HTMLElement>()
const busy = ref(false)
const checkedDigest = ref('')
const file = ref<{ name: string, sha256: string }>()
const fileMatches = computed(() => file.value !== undefined && file.value.sha256 === paper.value?.fileSha256)

const largestMb = 20
const isWithdrawn = computed(() => paper.value?.cancelled || sealCheck.value?.annulled)
const heading = computed(() => {
  if (paper.value?.cancelled) return '文书属实，但已作废'
  if (sealCheck.value?.annulled) return '文件完整，但本次盖章已被撤销'
  if (sealCheck.value) return `文件完整，由本机关盖章${sealCheck.value.signer?.trial ? '（试用证书）' : ''}${paper.value?.corrections.length ? '，已有补正' : ''}`
  return paper.value?.loggedAt ? '文书属实，已进入存证日志' : '文书属实'
})

async function runCheck(request: () => Promise<void>) {
  if (busy.value) return
  busy.value = true
  paper.value = sealCheck.value = file.value = undefined
  problem.value = ''
  try { await request() }
  catch (thrown) {
    const failure = asProblem(thrown)
    problem.value = failure.status >= 400 && failure.status < 500 ? failure.detail || failure.title : failure.message
  }
  finally { busy.value = false }
  await nextTick()
  result.value?.scrollIntoView({ block: 'nearest' })
}
async function check() {
  if (!digest.value.trim()) return
  await runCheck(async () => {
    checkedDigest.value = digest.value.trim()
    paper.value = await get('/api/public/papers/check', { digest: checkedDigest.value, number: number.value.trim() || undefined })
  })
}
const checkSealed = (chosenFile: File) => runCheck(async () => {
  if (chosenFile.size > largestMb * 1024 * 1024) problem.value = `文件超过 ${largestMb} MB，无法上传。请核对是否选错文件，或改用核验码。`
  else sealCheck.value = await postBytes('/api/public/papers/check-file', chosenFile)
  paper.value = sealCheck.value?.paper ?? undefined
})
async function hashFile(chosenFile: File) { file.value = { name: chosenFile.name, sha256: await digestOf(chosenFile) } }
onMounted(check)
</script>

<template>
  <h1>文书核验</h1>
  <p class="hint">扫描文书左上角的核验码即可打开本页。本页仅说明该文书是否由本系统制作、是否已进入存证日志，不显示当事人和文书内容。</p>
  <fieldset :disabled="busy">
    <legend>核验盖有电子印章的文件</legend>
    <p class="hint">选择收到的 PDF 或 OFD 原文件（不超过 {{ largestMb }} MB）。文件仅用于本次核验，不会保存。</p>
    <!-- Phones do not offer a file whose type they do not know, such as OFD, when the choice is restricted. -->
    <FileChoice id="sealed" accept="" @chosen="checkSealed" />
    <p v-if="busy" class="hint">正在核验…</p>
  </fieldset>
  <form @submit.prevent="check">
    <strong>或使用核验码</strong>
    <label for="number">文号（不编号的文书留空）</label>
    <input id="number" v-model="number" type="text" autocomplete="off" placeholder="例如：演环罚〔2026〕1号">
    <label for="digest">内容校验值（核验码中的 32 位十六进制数）</label>
    <div class="line">
      <input id="digest" v-model="digest" type="text" autocomplete="off" spellcheck="false" class="mono grow">
      <button type="submit" :disabled="busy || !digest.trim()">{{ busy ? '正在核验…' : '核验' }}</button>
    </div>
  </form>
  <p v-if="problem" ref="result" class="card wrong" role="alert">{{ problem }}</p>
  <section v-else-if="sealCheck && !paper" ref="result" class="card wrong" role="alert">
    <h2>{{ words.SignatureVerdict[sealCheck.verdict].word }}</h2>
    <p>{{ sealCheck.message }}</p>
  </section>
  <section v-else-if="paper" ref="result" class="card" :class="isWithdrawn ? 'wrong' : 'right'" role="status">
    <h2>{{ heading }}</h2>
    <p v-if="sealCheck">{{ sealCheck.message }}<strong v-if="isWithdrawn" class="bad">请停止使用该文件，并向制作机关咨询。</strong></p>
    <dl class="term-list gap-around">
      <dt>文书</dt>
      <dd>{{ paper.title }}</dd>
      <dt>文号</dt>
      <dd>{{ paper.number ?? '不编号' }}</dd>
      <dt>制作机关</dt>
      <dd>{{ paper.agency }}</dd>
      <dt>文书日期</dt>
      <dd>{{ dayText(paper.printedOn) }}</dd>
      <template v-if="sealCheck?.signer && sealCheck.signedAt">
        <dt>盖章时间</dt>
        <dd>{{ fullText(sealCheck.signedAt) }}</dd>
        <dt>印章证书</dt>
        <dd>{{ sealCheck.signer.subject }}<template v-if="!sealCheck.signer.trial">，由 {{ sealCheck.signer.issuer }} 签发</template></dd>
      </template>
      <dt>存证</dt>
      <dd v-if="paper.loggedAt">
        {{ fullText(paper.loggedAt) }}
        存入，<RouterLink v-if="typeof paper.logIndex === 'number'" :to="`/proof?index=${paper.logIndex}`">日志第 {{ paper.logIndex }} 条（在浏览器中核验）</RouterLink>
        <template v-else>等待下一个检查点，通常不超过一分钟</template>
      </dd>
      <dd v-else>未找到存证条目</dd>
      <template v-if="paper.corrections.length"><dt>补正</dt><dd>已有补正：{{ paper.corrections.join('、') }}，须一并阅读</dd></template>
      <template v-if="!sealCheck">
        <dt>与之相符的核验码</dt>
        <dd class="mono">{{ checkedDigest }}</dd>
        <dt>{{ paper.isDocx ? '电子文件校验值' : '存证文本的校验值' }}</dt>
        <dd class="mono">{{ paper.fileSha256 }}</dd>
      </template>
    </dl>
    <p class="hint">文书所载的决定后来是否被变更或撤销，本页不作说明，请向制作机关咨询。</p>
    <template v-if="paper.isDocx && !sealCheck">
      <p>如持有电子文件（Word 文档），可在此比对；文件不会上传。</p>
      <FileChoice id="file" accept=".docx" @chosen="hashFile" />
      <p v-if="file" role="status"
        :class="fileMatches ? 'good' : 'bad'">{{ fileMatches ? '相符：与制作时的文件逐字节相同。' : '不符：该文件与制作时的文件不同。打印、另存或编辑过的文件会不同，请以原件为准。' }}</p>
    </template>
  </section>
</template>

<style scoped>
form { display: flex; flex-direction: column; gap: 6px; margin: var(--gap-4) 0; max-width: 760px; }
fieldset { min-width: 0; margin: var(--gap-4) 0 var(--gap-6); padding: 0; border: 0; overflow-wrap: anywhere; }
legend { padding: 0; font-weight: 700; }
fieldset p { margin: 6px 0; }
fieldset :deep(label) { padding: 9px 20px; white-space: nowrap; }
.line { display: flex; gap: var(--gap-2); }
input[type=text] { min-width: 0; height: 40px; padding: 0 12px; border: 1px solid #cfd7d3; border-radius: var(--radius); font-size: 14px; }
.mono { font-family: var(--mono); overflow-wrap: anywhere; }
button { height: 40px; padding: 0 20px; border: 0; border-radius: var(--radius); background: var(--accent); color: #fff; cursor: pointer; white-space: nowrap; }
button:disabled { opacity: .5; }
.right { border-left: 3px solid var(--in-time); } .wrong { border-left: 3px solid var(--overdue); }
.good { color: var(--in-time-text); } .bad { color: var(--overdue-text); }
@media (max-width: 560px) { dl { grid-template-columns: minmax(0, 1fr); gap: 2px; } dd { margin-bottom: 8px; } }
</style>
