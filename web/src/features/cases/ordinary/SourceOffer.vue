<script setup lang="ts">
import { computed } from 'vue'
import { call, get } from '@/api/client'
import RequestButton from '@/ui/RequestButton.vue'
import { perform, showSuccess } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'

/** 建立污染源档案 for the party of the case or order with this id. It shows nothing where the server offers nothing. */
const { id } = defineProps<{ id: string }>()
const emit = defineEmits<{ done: [] }>()
const load = useLoad(() => get(`/api/source-offers/${id}`))
const offer = computed(() => load.data.value?.offer)
const initial = () => ({ kind: 'plant' as const, name: offer.value?.name ?? '', address: offer.value?.address ?? '' })

async function onLinked() {
  showSuccess('已归入污染源档案')
  emit('done')
  await load.reload()
}
async function linkToSource(knownId: string) {
  if (await perform(() => call('POST', `/api/source-offers/${id}`, { ...initial(), knownId }))) await onLinked()
}
</script>

<template>
  <div v-if="offer" class="source-offer no-print">
    <span>{{ plainText(offer.party) }}{{ offer.known.length ? '可能已有档案，本件尚未归入。' : '暂无污染源档案，无法纳入抽查，也无法关联后续举报。' }}</span>
    <el-button v-for="one in offer.known" :key="one.id" size="small" @click="linkToSource(one.id)">归入{{ plainText(one.name) }}</el-button>
    <RequestButton :path="`/api/source-offers/${id}`" word="建立污染源档案" verb="建档" size="small" :initial="initial" :overrides="{ kind: { kind: 'radio' } }"
      next="举报件、线索、任务、责令改正和案件一并归入。如建档有误，可在档案中修改或合并。" @done="onLinked">
      <p v-if="offer.creditCode || offer.representative" class="hint">
        一并记入：{{ plainText([offer.creditCode, offer.representative].filter(Boolean).join('，')) }}。行业和排放口可稍后在档案中补充。
      </p>
    </RequestButton>
  </div>
</template>

<style scoped>
.source-offer { display: flex; flex-wrap: wrap; align-items: center; margin: var(--gap-2) 0; font-size: 13px; }
.source-offer > span { margin-right: var(--gap-2); }
</style>
