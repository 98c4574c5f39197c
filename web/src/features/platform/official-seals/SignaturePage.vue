<script setup lang="ts">
import { get } from '@/api/client'
import RequestButton from '@/ui/RequestButton.vue'
import PaperSheet from '@/ui/PaperSheet.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import ReaderSelect from './ReaderSelect.vue'

/** The signature page that follows a paper, with a button to request another signature. */
const props = defineProps<{ paperId: string }>()
const { data, reload } = useLoad(() => get(`/api/papers/${props.paperId}/signatures`))
useLive('countersignatures', () => void reload())
const overrides = { personId: { kind: 'choice', control: { is: ReaderSelect, takes: () => ({ paperId: props.paperId }) } } }
</script>

<template>
  <PaperSheet v-if="data?.sheet" v-bind="data.sheet" class="signatures" />
  <p v-if="data?.mayAsk" class="ask no-print">
    <RequestButton path="/api/countersignatures" word="请同事签名" verb="发送给此人" secondary next="此人在待办中签名，签名页随文书入卷。" :overrides="overrides" :extra-body="{ paperId }"
      @done="reload()" />
  </p>
</template>

<style scoped>
article.signatures { margin-top: var(--gap-3); break-before: page; }
.ask { margin-top: var(--gap-3); text-align: center; }
</style>
