<script setup lang="ts">
import { download } from '@/api/client'
import { perform } from '@/ui/feedback'
import ScanStack from '@/ui/signed-copies/ScanStack.vue'
import SignedCopy from '@/ui/signed-copies/SignedCopy.vue'
import { useSignedCopies } from '@/ui/signed-copies/useSignedCopies'
import StampState from '@/ui/StampState.vue'
import { useStamps } from '@/ui/useStamps'
import { factText, plainText } from '@/ui/format'

/** The papers made at a step outside a case: title, number, the stamped files or the DOCX, and the signed copy. */
const props = defineProps<{
  /** The oldest first. */
  papers: readonly { id: string, code?: string, title: string, number?: string | null, printedOn: string, issuedByName: string }[]
  /** The codes of the papers for which only the latest issue is valid. */
  reissued?: readonly string[]
}>()
const stamps = useStamps(() => props.papers.map(paper => paper.id))
const copies = useSignedCopies(() => props.papers.map(paper => paper.id))
const isReplaced = (at: number, code = '') => props.reissued?.includes(code) && props.papers.slice(at + 1).some(later => later.code === code)
</script>

<template>
  <section v-if="papers.length" class="papers gap-above">
    <h3>文书</h3>
    <ul class="in-column-close unmarked gap-above">
      <li v-for="(paper, at) in papers" :key="paper.id" class="in-row-wide">
        <RouterLink :to="`/papers/${paper.id}`">{{ paper.title }}</RouterLink>
        <span>{{ paper.number ?? '不编号' }}</span>
        <span class="hint">{{ plainText(paper.issuedByName) }} {{ factText(paper.printedOn) }} 制作</span>
        <el-tag v-if="isReplaced(at, paper.code)" type="info">已换发，不再使用</el-tag>
        <template v-else>
          <StampState :stamp="stamps.of(paper.id)" @asked="stamps.reload()" />
          <template v-if="stamps.stamped(paper.id)">
            <button type="button" class="as-link no-print" @click="perform(() => download(`/api/papers/${paper.id}/pdf`))">盖章的 PDF</button>
            <button type="button" class="as-link no-print" @click="perform(() => download(`/api/papers/${paper.id}/ofd`))">盖章的 OFD</button>
          </template>
          <button v-else type="button" class="as-link no-print" @click="perform(() => download(`/api/papers/${paper.id}/docx`))">下载 Word 文档</button>
        </template>
        <SignedCopy :paper="copies.of(paper.id)" @changed="copies.reload()" />
      </li>
    </ul>
    <ScanStack :papers="copies.all()" @changed="copies.reload()" />
  </section>
</template>
