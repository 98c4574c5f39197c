<script setup lang="ts">
import { useRouter } from 'vue-router'
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useSession } from '@/frame/session'
import { perform } from '@/ui/feedback'

/** Shows the items waiting to be sent to a partner, with a button that leads to the partner's next parcel. */
const props = defineProps<{ partner: Schemas['KnowSenderSender'] }>()
const router = useRouter()
const maySend = useSession().may('reportUpward')
async function openBatch() {
  const id = props.partner.batchId ?? (await perform(() => call('POST', '/api/upward-batches', { form: props.partner.form! })))?.id
  if (id) await router.push(`/upward-batches/${id}`)
}
</script>

<template>
  <span v-if="!partner.waiting && !partner.batchId" class="hint">暂无待发的线索和结果</span>
  <span v-else>
    <b class="waits">{{ partner.batchId ? '有一批尚未制成交换包' : `${partner.waiting} 条线索或结果待发` }}</b>
    <el-button v-if="maySend" size="small" type="primary" @click="openBatch">{{ partner.batchId ? '继续办理' : '发交换包' }}</el-button>
    <span v-else class="hint">由负责上报的人员发出</span>
  </span>
</template>

<style scoped>
.waits { margin-right: var(--gap-2); color: var(--near-text); }
</style>
