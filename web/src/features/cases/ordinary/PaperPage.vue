<script setup lang="ts">
import { ref, watch } from 'vue'
import { download, get } from '@/api/client'
import { usePage } from '@/frame/usePage'
import LoadState from '@/ui/LoadState.vue'
import PaperSheet from '@/ui/PaperSheet.vue'
import { perform } from '@/ui/feedback'
import SignedCopy from '@/ui/signed-copies/SignedCopy.vue'
import { useSignedCopies } from '@/ui/signed-copies/useSignedCopies'
import StampState from '@/ui/StampState.vue'
import { useLoad } from '@/ui/useLoad'
import { useStamps } from '@/ui/useStamps'
import { dayText } from '@/ui/format'
import SignaturePage from '../../platform/official-seals/SignaturePage.vue'

/** A paper as it reads, for the screen and the browser's print. */
const tabTitle = ref<string>()
const page = usePage(() => tabTitle.value)
const myCaseId = page.route.params.case
const base = myCaseId ? `/api/my/cases/${String(myCaseId)}/papers/${page.param('id')}` as const : `/api/papers/${page.param('id')}` as const
const load = useLoad(() => get(base))
const plain = useLoad(() => get(`${base}/plain`))
const receipt = useLoad(async () => (myCaseId ? null : (await get(`/api/papers/${page.param('id')}/receipt`)).sheet))
watch(load.data, () => { tabTitle.value = load.data.value ? load.data.value.number ?? load.data.value.title : undefined })
const stamps = useStamps(() => (myCaseId ? [] : [page.param('id')]))
const copies = useSignedCopies(() => (myCaseId ? [] : [page.param('id')]))
watch(() => stamps.stamped(page.param('id')), () => void load.reload())
// Drops the origin, so that the verification page opens under whatever address the console was opened at.
const checkPath = (address: string) => new URL(address).pathname + new URL(address).search
const paperPath = (id: string) => myCaseId ? `/my-cases/${String(myCaseId)}/papers/${id}` : `/papers/${id}`
const print = () => window.print()
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data: paper }">
      <div class="tools no-print">
        <span class="hint grow">
          {{ paper.issuedByName }} {{ dayText(paper.printedOn) }} 制作 · 校验值
          <span class="code" :title="paper.docxSha256">{{ paper.docxSha256.slice(0, 16) }}</span>
        </span>
        <StampState :stamp="stamps.of(paper.id)" @asked="stamps.reload()" />
        <SignedCopy :paper="copies.of(paper.id)" @changed="copies.reload()" />
        <a v-if="paper.checkAddress" :href="checkPath(paper.checkAddress)" target="_blank" rel="noopener">公开核验页</a>
        <el-button @click="perform(() => download(`${base}/docx`))">下载 Word 文档</el-button>
        <template v-if="paper.stampedWith">
          <el-button type="primary" @click="perform(() => download(`${base}/pdf`))">下载盖章的 PDF</el-button>
          <el-button @click="perform(() => download(`${base}/ofd`))">下载盖章的 OFD</el-button>
        </template>
        <el-button v-else @click="perform(() => download(`${base}/pdf`))">下载 PDF</el-button>
        <el-button v-if="!myCaseId && plain.data.value?.sheet" @click="perform(() => download(`/api/papers/${paper.id}/plain/docx`))">下载说明页</el-button>
        <el-button v-if="receipt.data.value" @click="perform(() => download(`/api/papers/${paper.id}/receipt/docx`))">下载空白送达回证</el-button>
        <el-button :type="paper.stampedWith ? 'default' : 'primary'" @click="print()">打印</el-button>
      </div>
      <p v-if="paper.cancelledReason" class="box-refused fault gap-below">本文书已作废：{{ paper.cancelledReason }}</p>
      <p v-else-if="paper.stampedWith" class="hint no-print gap-below">已加盖“{{ paper.stampedWith }}”。印章在 PDF 和 OFD 文件中；本页和 Word 文档不带印章。</p>
      <p v-else-if="paper.forParty" class="hint no-print gap-below">本文书未加盖电子印章，下载和打印的文件均不带印章。</p>
      <p v-if="paper.corrects" class="near box-caution gap-below">
        本补正书补正的文书：<RouterLink :to="paperPath(paper.corrects.id)">{{ paper.corrects.title }} {{ paper.corrects.number }}</RouterLink>
      </p>
      <p v-for="one in paper.correctedBy" :key="one.id" class="near box-caution gap-below">
        本文书已有补正，须与补正书一并阅读：<RouterLink :to="paperPath(one.id)">{{ one.title }} {{ one.number }}</RouterLink>（{{ dayText(one.printedOn) }}）
      </p>
      <div :class="{ beside: plain.data.value?.sheet }">
        <PaperSheet :agency="paper.agency" :title="paper.title" :number="paper.number" :lines="paper.lines" :head="paper.head"
          :margins="paper.margins" />
        <PaperSheet v-if="plain.data.value?.sheet" v-bind="plain.data.value.sheet" class="plain" />
        <PaperSheet v-if="receipt.data.value" v-bind="receipt.data.value" class="receipt" />
      </div>
      <SignaturePage v-if="!myCaseId" :paper-id="paper.id" />
    </template>
  </LoadState>
</template>

<style scoped>
.tools { display: flex; flex-wrap: wrap; gap: var(--gap-3); align-items: center; justify-content: flex-end; margin-bottom: var(--gap-3); }
.plain, .receipt { break-before: page; }
@media screen { .beside .plain { margin-top: var(--gap-3); padding: var(--gap-6); background: #fbfdfb; } }
@media screen and (min-width: 1300px) {
  .beside { display: grid; grid-template-columns: minmax(0, 3fr) minmax(0, 2fr); gap: var(--gap-3); align-items: start; }
  .beside .plain { margin-top: 0; }
}
</style>
