<script setup lang="ts">
import { ref } from 'vue'
import { call, get } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import PaperSheet from '@/ui/PaperSheet.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import ReaderSelect from './ReaderSelect.vue'

/** The page of signatures that follows a paper, and the way to ask for one more. */
const props = defineProps<{ paperId: string }>()
const { data, reload } = useLoad(() => get(`/api/papers/${props.paperId}/signatures`))
useLive('countersignatures', () => void reload())
const asked = ref({ personId: '', capacity: '' })
const open = ref(false)
</script>

<template>
  <PaperSheet v-if="data?.sheet" v-bind="data.sheet" class="signatures" />
  <p v-if="data?.mayAsk" class="ask no-print"><el-button @click="asked = { personId: '', capacity: '' }; open = true">请同事签名</el-button></p>
  <ActionDialog v-model="asked" v-model:open="open" title="请同事签名" verb="发给他" next="他在待办中签名，签名页随文书入卷。"
    :save="() => call('POST', '/api/countersignatures', { paperId, ...asked })" @done="reload()">
    <FormField v-slot="{ id }" field="personId" label="签名人" required><ReaderSelect :id="id" v-model="asked.personId" :paper-id="paperId" /></FormField>
    <FormField v-slot="{ id }" field="capacity" label="签名身份" required>
      <el-input :id="id" v-model="asked.capacity" maxlength="20" placeholder="例如：记录人" />
    </FormField>
  </ActionDialog>
</template>

<style scoped>
article.signatures { margin-top: var(--gap-3); break-before: page; }
.ask { margin-top: var(--gap-3); text-align: center; }
</style>
