<script setup lang="ts">
import { call, get } from '@/api/client'
import { perform } from '@/ui/feedback'
import { dayText, plainText } from '@/ui/format'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'

/** 待确认的变更: details that officers stated otherwise than the file has them. A keeper accepts or declines each. */
const props = defineProps<{ source: string }>()
const emit = defineEmits<{ changed: [] }>()
const load = useLoad(() => get(`/api/sources/${props.source}/offers`))
useLive('sources', () => void load.reload())

async function answerOffer(offerId: string, accept: boolean) {
  await perform(() => call('POST', `/api/sources/${props.source}/answer-offer`, { offerId, accept }), accept ? '已更新档案' : '档案保持不变')
  await load.reload()
  emit('changed')
}
</script>

<template>
  <section v-if="load.data.value?.length" class="card offers no-print" aria-label="待确认的变更">
    <h2>待确认的变更 <small>执法人员核对的信息与档案不一致。无论是否采纳，案件和已发出的文书均不受影响。</small></h2>
    <div v-for="offer in load.data.value" :key="offer.id" class="offer">
      <p>
        {{ offer.label }}：{{ plainText(offer.former) || '未登记' }} → <b>{{ plainText(offer.offered) }}</b>
        <small>{{ offer.origin }} {{ dayText(offer.offeredAt) }}</small>
      </p>
      <el-button size="small" type="primary" @click="answerOffer(offer.id, true)">采纳</el-button>
      <el-button size="small" @click="answerOffer(offer.id, false)">不采纳</el-button>
    </div>
  </section>
</template>

<style scoped>
.offers { display: grid; gap: var(--gap-2); border-left: 3px solid var(--near); }
small { margin-left: var(--gap-2); color: var(--ink-2); font-size: 12px; font-weight: 400; }
.offer { display: flex; align-items: center; } .offer p { flex: 1; margin-right: var(--gap-3); overflow-wrap: anywhere; }
</style>
