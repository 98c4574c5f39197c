<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import RequestForm from '@/ui/RequestForm.vue'
import { useLoad } from '@/ui/useLoad'

/** What the bureau does about an open demand: the transfer is proposed here, and goes on on its own page. */
const props = defineProps<{ demand: { caseId: string, transferId: string | null } }>()
const emit = defineEmits<{ done: [] }>()
const load = useLoad(() => get(`/api/cases/${props.demand.caseId}`))
const offer = computed(() => load.data.value?.next.find(next => next.act === 'proposeCrimeTransfer'))
const asking = ref(false)
</script>

<template>
  <p v-if="demand.transferId" class="next">
    已提请移送。<RouterLink :to="`/crime-transfers/${demand.transferId}`">去报批、送出 ›</RouterLink><span class="hint">送出后在这里回复检察院。</span>
  </p>
  <div v-else-if="load.data.value" class="next">
    <el-button v-if="offer" type="primary" :disabled="!!offer.blocked" @click="asking = true">{{ offer.word }}</el-button>
    <span class="hint">{{ offer?.blocked ?? `${offer ? '' : '由承办人提请移送涉嫌犯罪；'}经批准送出后，在这里回复检察院。` }}</span>
    <RequestForm v-if="offer" v-model:open="asking" :path="`/api/cases/${demand.caseId}/propose-crime-transfer`" :title="offer.word" :verb="offer.word"
      :along="{ version: load.data.value.case.version }" :preview="offer.previewPath" @done="emit('done')" @stale="load.reload()" />
  </div>
</template>

<style scoped>
.next { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); margin-top: var(--gap-3); }
</style>
