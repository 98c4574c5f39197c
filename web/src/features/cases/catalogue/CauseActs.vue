<script setup lang="ts">
import { computed, ref } from 'vue'
import { call, take } from '@/api/client'
import type { Schemas } from '@/api/served'
import ActionButtons from '@/ui/ActionButtons.vue'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { actionButtons, type NextAction } from '@/ui/nextActions'
import { perform } from '@/ui/feedback'
import { plainText } from '@/ui/format'
import type { Reading } from './cause'
import ChangeTable from './ChangeTable.vue'

/** Buttons to submit, confirm or withdraw a draft; the dialog shows the draft's changes beside the form. */
const props = defineProps<{
  draft: Schemas['ReadCauseEdition']
  next: readonly NextAction[]
  reading: Reading
  /** Saves what was typed, and gives the version of the draft; undefined where it could not be saved. */
  settled: () => Promise<number | undefined>
}>()
const emit = defineEmits<{ done: [key: string] }>()

const reasonPrompts: Record<string, { label: string, hint: string }> = {
  submit: { label: '增改理由', hint: '例如：省条例已施行；第三款遗漏一档。' },
  confirm: { label: '核对意见', hint: '请填写所对照的原文。确认后立即可选用；在办案件不自动变更，承办人会收到提醒。' },
  sendBack: { label: '修改意见', hint: '再次提交时，只需核对退回后的改动。' },
  withdraw: { label: '理由', hint: '现行版本不变。' },
}
const acts = computed(() => actionButtons(props.next, {
  submit: { primary: true, refused: props.reading.faults.length ? `还有 ${props.reading.faults.length} 处需补全或改正。` : undefined },
  confirm: { primary: true }, withdraw: { danger: true },
}))
const mismatches = computed(() => [...new Set(props.reading.checks.filter(one => one.result === 'differs').map(one => one.says))])
const unloadedCites = computed(() => [...new Set(props.reading.checks.filter(one => one.result === 'notLoaded').map(one => one.cited))])

const open = ref(false)
const form = ref({ key: '', version: 0, reason: '', despiteText: false })
const word = computed(() => props.next.find(one => one.act === form.value.key)?.word ?? '')
const path = computed(() => `/api/cause-drafts/${props.draft.id}`)

async function onAction(key: string) {
  const version = await props.settled()
  if (version === undefined) return
  if (key === 'recall') {
    await perform(() => take(path.value, key, version))
    emit('done', key)
    return
  }
  form.value = { key, version, reason: key === 'submit' ? props.draft.reason : '', despiteText: false }
  open.value = true
}

function send() {
  const { key, version, reason, despiteText } = form.value
  return key === 'confirm'
    ? call('POST', `/api/cause-drafts/${props.draft.id}/confirm`, { version, reason, despiteText })
    : take(path.value, key, version, reason)
}
</script>

<template>
  <ActionButtons :acts="acts" @act="onAction" />
  <ActionDialog v-model="form" v-model:open="open" :title="word" :verb="word" :save="send" @done="emit('done', form.key)">
    <template v-if="form.key !== 'withdraw'">
      <el-alert v-if="unloadedCites.length" type="warning" :closable="false" title="这些条款的原文未导入，系统未核对，请对照正式文本"
        :description="plainText(unloadedCites.slice(0, 6).join('；')) + (unloadedCites.length > 6 ? '等' : '')" />
      <el-alert v-for="says in mismatches" :key="says" type="error" :closable="false" :title="plainText(says)" />
    </template>
    <FormField v-slot="{ id }" field="reason" :label="reasonPrompts[form.key]?.label ?? '理由'" :hint="reasonPrompts[form.key]?.hint" required>
      <el-input :id="id" v-model="form.reason" type="textarea" :rows="3" maxlength="500" />
    </FormField>
    <FormField v-if="form.key === 'confirm' && mismatches.length" v-slot="{ id }" field="despiteText" label="与导入的原文不一致">
      <el-checkbox :id="id" v-model="form.despiteText">我已对照正式文本，草案无误</el-checkbox>
    </FormField>
    <template #beside><div class="changes" tabindex="0"><ChangeTable :changes="reading.changes" before="现行版本" after="草案" /></div></template>
  </ActionDialog>
</template>

<style scoped>
.changes { max-height: 76vh; overflow-y: auto; }
</style>
