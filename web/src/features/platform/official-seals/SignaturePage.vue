<script setup lang="ts">
import { ref } from 'vue'
import { call, get } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import PaperSheet from '@/ui/PaperSheet.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import ReaderSelect from './ReaderSelect.vue'

/** The signature page that follows a paper, with a button to request another signature. */
const props = defineProps<{ paperId: string }>()
const { data, reload } = useLoad(() => get(`/api/papers/${props.paperId}/signatures`))
useLive('countersignatures', () => void reload())
const request = ref({ personId: '', capacity: '' })
const open = ref(false)
</script>

<template>
  <PaperSheet v-if="data?.sheet" v-bind="data.sheet" class="signatures" />
  <p v-if="data?.mayAsk" class="ask no-print"><el-button @click="request = { personId: '', capacity: '' }; open = true">请同事签名</el-button></p>
  <ActionDialog v-model="request" v-model:open="open" title="请同事签名" verb="发给他" next="他在待办中签名，签名页随文书入卷。"
    :save="() => call('POST', '/api/countersignatures', { paperId, ...request })" @done="reload()">
    <FormField v-slot="{ id }" field="personId" label="签名人" required><ReaderSelect :id="id" v-model="request.personId" :paper-id="paperId" /></FormField>
    <FormField v-slot="{ id }" field="capacity" label="签名身份" required>
      <el-input :id="id" v-model="request.capacity" maxlength="20" placeholder="例如：记录人" />
    </FormField>
  </ActionDialog>
</template>

<style scoped>
article.signatures { margin-top: var(--gap-3); break-before: page; }
.ask { margin-top: var(--gap-3); text-align: center; }
</style>
