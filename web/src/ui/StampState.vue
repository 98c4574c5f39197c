<script setup lang="ts">
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useBusy } from './feedback'
import StateTag from './StateTag.vue'
import { plainText } from './format'

/** Shows whether a paper has the official seal, whom the request is waiting for, and a button to request the seal. */
defineProps<{ stamp?: Schemas['ReadStampRequestsOfPaper'] }>()
const emit = defineEmits<{ asked: [] }>()
const { busy, run } = useBusy()

async function requestStamp(paperId: string) {
  await run(() => call('POST', '/api/stamp-requests', { paperId }), '已申请用印')
  emit('asked')
}
</script>

<template>
  <span v-if="stamp" class="no-print small-text">
    <RouterLink v-if="stamp.request" :to="`/stamp-requests/${stamp.request.id}`" :title="stamp.request.reason ?? stamp.request.sealName">
      <StateTag v-if="stamp.request.state === 'stamped'" word="已盖电子印章" tone="good" />
      <template v-else>{{ plainText(stamp.request.waiting ?? '') }} ›</template>
    </RouterLink>
    <span v-else class="hint">未盖电子印章</span>
    <button v-if="stamp.mayAsk" type="button" class="as-link" :disabled="busy" @click="requestStamp(stamp.paperId)">申请用印</button>
  </span>
</template>

<style scoped>
button { margin-left: var(--gap-2); }
</style>
