<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import RequestForm from '@/ui/RequestForm.vue'
import { useLoad } from '@/ui/useLoad'

/** The bureau's next step on an open demand. The transfer is proposed here and continues on its own page. */
const props = defineProps<{ demand: { caseId: string, transferId: string | null } }>()
const emit = defineEmits<{ done: [] }>()
const load = useLoad(() => get(`/api/cases/${props.demand.caseId}`))
const proposeAction = computed(() => load.data.value?.next.find(next => next.act === 'proposeCrimeTransfer'))
const isFormOpen = ref(false)
</script>

<template>
  <p v-if="demand.transferId" class="in-row gap-above">
    已提请移送。<RouterLink :to="`/crime-transfers/${demand.transferId}`">报批、送出 ›</RouterLink><span class="hint">送出后在此回复检察院。</span>
  </p>
  <div v-else-if="load.data.value" class="in-row gap-above">
    <el-button v-if="proposeAction" type="primary" :disabled="!!proposeAction.blocked" @click="isFormOpen = true">{{ proposeAction.word }}</el-button>
    <span class="hint">{{ proposeAction?.blocked ?? `${proposeAction ? '' : '由承办人提请移送涉嫌犯罪；'}经批准送出后，在此回复检察院。` }}</span>
    <RequestForm v-if="proposeAction" v-model:open="isFormOpen" :path="`/api/cases/${demand.caseId}/propose-crime-transfer`" :title="proposeAction.word"
      :verb="proposeAction.word" :known="proposeAction.knownPath"
      :extra-body="{ version: load.data.value.case.version }" :preview="proposeAction.previewPath" @done="emit('done')" @stale="load.reload()" />
  </div>
</template>
