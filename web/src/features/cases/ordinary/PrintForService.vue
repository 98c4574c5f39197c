<script setup lang="ts">
import { download } from '@/api/client'
import { useBusy } from '@/ui/feedback'
import type { Offer } from './next'

/** Downloads what the officers take along to serve a paper: the paper and its blank receipt. Other steps show nothing. */
defineProps<{ offer?: Offer }>()
const { busy: isBusy, run } = useBusy()

async function downloadBoth(paperId: string) {
  await run(async () => {
    await download(`/api/papers/${paperId}/pdf`)
    await download(`/api/papers/${paperId}/receipt/pdf`)
  })
}
</script>

<template>
  <p v-if="offer?.paper && offer.act.startsWith('serve') && !offer.paper.byPortal">
    <button type="button" class="as-link" :disabled="isBusy" @click="downloadBoth(offer.paper.id)">{{ isBusy ? '生成中…' : '下载文书和空白回证' }}</button>
  </p>
</template>
