<script setup lang="ts">
import { ref } from 'vue'
import { download } from '@/api/client'
import type { NextAction } from '@/ui/nextActions'
import { perform } from '@/ui/feedback'
import ScanStack from '@/ui/signed-copies/ScanStack.vue'
import SignedCopy from '@/ui/signed-copies/SignedCopy.vue'
import { useSignedCopies } from '@/ui/signed-copies/useSignedCopies'
import StampState from '@/ui/StampState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useStamps } from '@/ui/useStamps'
import { dayText } from '@/ui/format'
import type { PaperRow } from './case'

/** Papers of a case: number, state of seal and service, and the files. */
const props = withDefaults(defineProps<{
  papers: readonly PaperRow[]
  base?: '/api/papers' | `/api/my/cases/${string}/papers`
  page?: string
  /** For the party: the name of the seal on each stamped paper, by paper id. */
  seals?: Readonly<Record<string, string>>
}>(), {
  base: '/api/papers', page: '/papers', seals: undefined,
})
defineEmits<{ act: [next: NextAction, paper: PaperRow] }>()
const busyId = ref('')
const stamps = useStamps(() => (props.base === '/api/papers' ? props.papers.filter(paper => !paper.cancelledReason).map(paper => paper.id) : []))
const copies = useSignedCopies(() => (props.base === '/api/papers' ? props.papers.map(paper => paper.id) : []))
const isStamped = (paper: PaperRow) => Boolean(props.seals?.[paper.id]) || stamps.stamped(paper.id)

async function downloadPdf(paper: PaperRow) {
  busyId.value = paper.id
  await perform(() => download(`${props.base}/${paper.id}/pdf`))
  busyId.value = ''
}
const awaitsService = (paper: PaperRow) => paper.forParty && !paper.served && !paper.cancelledReason
const numberOf = (id?: string | null) => props.papers.find(paper => paper.id === id)?.number
</script>

<template>
  <p v-if="papers.length === 0" class="hint">暂无文书；批准立案、告知、决定等步骤会制作文书。</p>
  <table v-else class="papers ruled">
    <thead><tr><th scope="col">文书</th><th scope="col">文号</th><th scope="col">日期</th><th scope="col">状态</th><th scope="col" class="no-print">操作</th></tr></thead>
    <tbody>
      <tr v-for="paper in papers" :key="paper.id" :class="{ gone: paper.cancelledReason }">
        <td>
          <RouterLink :to="`${page}/${paper.id}`">{{ paper.title }}</RouterLink>
          <span v-if="paper.correctsId" class="hint small">补正 {{ numberOf(paper.correctsId) ?? '原文书' }}</span>
          <span v-else-if="papers.some(one => one.correctsId === paper.id)" class="hint small">已有补正
            {{ papers.filter(one => one.correctsId === paper.id).map(one => one.number).join('、') }}</span>
        </td>
        <td>{{ paper.number ?? '不编号' }}</td>
        <td>{{ dayText(paper.printedOn) }}</td>
        <td>
          <StateTag v-if="paper.cancelledReason" word="已作废" tone="paused" :title="paper.cancelledReason" />
          <StateTag v-else-if="paper.service && paper.unproved" :word="`${dayText(paper.service.receivedOn)} 收到，缺送达凭证`" tone="near"
            :title="`缺${paper.unproved}`" />
          <StateTag v-else-if="paper.service" :word="`${dayText(paper.service.receivedOn)} ${paper.service.portal ? '到达' : '收到'}`" tone="good" />
          <StateTag v-else-if="awaitsService(paper)" word="待送达" tone="near" />
          <StateTag v-else :word="['DOC36', 'DOC37'].includes(paper.code) ? '留卷' : '内部文书'" />
          <StateTag v-if="paper.undone && !paper.cancelledReason" :word="paper.undone" tone="bad" class="undone" />
          <StateTag v-if="paper.outdated && !paper.cancelledReason" word="此后监测结果有变化" tone="bad" class="undone" :title="paper.outdated" />
          <div v-if="seals" class="hint">{{ isStamped(paper) ? '已盖电子印章' : '未盖电子印章' }}</div>
          <div v-else class="ways in-row-wide">
            <StampState :stamp="stamps.of(paper.id)" @asked="stamps.reload()" />
            <SignedCopy :paper="copies.of(paper.id)" @changed="copies.reload()" />
          </div>
          <div v-if="paper.service?.portal" class="hint">网上送达，{{ paper.service.portal.acknowledgedAt ? '已' : '尚未' }}确认收到</div>
        </td>
        <td class="no-print">
          <div class="ways in-row-wide">
            <el-button v-for="one in paper.next.filter(next => next.act.startsWith('serve'))" :key="one.act" size="small" type="primary"
              @click="$emit('act', { ...one, word: '送达' }, paper)">
              {{ paper.byPortal ? '网上送达' : '送达' }}
            </el-button>
            <button v-for="one in paper.next.filter(next => paper.byPortal && next.act.startsWith('serve'))" :key="one.act" type="button" class="as-link"
              @click="$emit('act', { ...one, word: '送达' }, { ...paper, byPortal: false })">
              其他方式送达
            </button>
            <slot :paper="paper" />
            <button v-if="isStamped(paper)" type="button" class="as-link" @click="perform(() => download(`${base}/${paper.id}/ofd`))">OFD</button>
            <button v-else type="button" class="as-link" @click="perform(() => download(`${base}/${paper.id}/docx`))">Word</button>
            <button type="button" class="as-link" :disabled="busyId === paper.id"
              @click="downloadPdf(paper)">{{ busyId === paper.id ? '生成中…' : 'PDF' }}</button>
            <template v-if="base === '/api/papers'">
              <button v-if="awaitsService(paper) || paper.unproved" type="button" class="as-link"
                @click="perform(() => download(`/api/papers/${paper.id}/receipt/pdf`))">
                空白回证
              </button>
              <a v-if="paper.service?.proofFileId" :href="`/api/files/${paper.service.proofFileId}`" target="_blank" rel="noopener">送达凭证</a>
            </template>
            <button v-for="one in paper.next.filter(next => !next.act.startsWith('serve'))" :key="one.act" type="button" class="as-link"
              @click="$emit('act', one, paper)">
              {{ one.act === 'proveService' && paper.service?.proofFileId ? '更换凭证' : one.word }}
            </button>
          </div>
        </td>
      </tr>
    </tbody>
  </table>
  <ScanStack :papers="copies.all()" @changed="copies.reload()" />
</template>

<style scoped>
.undone { margin-left: var(--gap-1); }
.small { display: block; font-size: 12px; }
.gone { color: var(--ink-3); text-decoration: line-through; }
@media screen and (max-width: 700px) {
  thead { display: none; }
  .papers tr { display: block; padding: var(--gap-2) 0; border-bottom: 1px solid var(--line); }
  .papers td { display: block; padding: 2px 0; border: 0; }
}
</style>
