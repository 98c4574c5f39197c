<script setup lang="ts">
import { computed } from 'vue'
import { useRouter } from 'vue-router'
import { pathOf, post } from '@/api/client'
import type { Schemas } from '@/api/served'
import { reasonField, type FormOptions, type FormValues } from '@/ui/formOptions'
import RequestForm from '@/ui/RequestForm.vue'
import { showSuccess } from '@/ui/feedback'
import { plainText, today } from '@/ui/format'
import type { ClueFileView } from './clue'

/** The dialogs of the actions on a clue. */
const props = defineProps<{ clue: ClueFileView }>()
const emit = defineEmits<{ done: [] }>()
const act = defineModel<string>({ required: true })
const router = useRouter()

async function verify(body: FormValues) {
  const result = await post(`/api/clues/${props.clue.id}/verify`, body) as Schemas['VerifyClueAnswer']
  showSuccess(`已${body.joinTaskId ? '并入' : '发起'}任务 ${result.taskNumber}`)
  await router.push(`/tasks/${result.taskId}`)
}

function buildVerifyForm({ tasks, doubles, thread }: ClueFileView): Partial<FormOptions> {
  const joinable = tasks.filter(task => task.joinable)
  const unverified = doubles.filter(one => one.state !== 'inspecting')
  const clueChoices = Object.fromEntries(unverified.map(one => [one.id, `${one.number} ${plainText(one.content).slice(0, 60)}`]))
  return {
    // Clues about the same outlet are the same matter, so their task is preselected. For other duplicates, the verifier decides.
    initial: { joinTaskId: joinable.find(task => thread.some(one => one.taskId === task.id))?.id },
    overrides: {
      joinTaskId: joinable.length ? { choices: Object.fromEntries(joinable.map(task => [task.id, `${task.number} ${task.title}`])) } : null,
      along: unverified.length ? { kind: 'checkboxes', choices: clueChoices } : null,
    },
    send: verify,
  }
}

const form = computed(() => {
  const { transfer, findings } = props.clue
  const forms: Partial<Record<string, Partial<FormOptions> & { title: string, verb?: string }>> = {
    verify: { title: '核实线索', verb: '核实', next: '发起任务，进入研判和派发。', ...buildVerifyForm(props.clue) },
    extendFiling: { title: '批准延长立案期限', verb: '批准延长', next: '依法只能延长一次。', own: reasonField() },
    dismiss: { title: '排除', next: '线索结束，理由记入办理记录。' },
    transfer: { title: '移送', next: '以您的名义签发移送函，本单位不再办理。' },
    reply: { title: '记录答复' },
    receipt: { title: '登记签收', initial: { on: today() } },
    outcome: { title: '登记办理结果' },
    redirect: { title: '更正接收单位', next: '另出一份移送函，期限重新计算。' },
    amendTransfer: { title: '更正签收和结果', initial: { receivedOn: transfer?.receivedOn, outcome: transfer?.outcome } },
    logLetter: {
      title: '登记来函', next: '答复期限自签收之日起计算。', overrides: transfer?.unit ? {} : { reason: null },
      initial: { from: transfer?.unit, number: transfer?.letter, receivedOn: transfer?.receivedOn ?? today(), answerBy: transfer?.dueOn },
    },
    answerLetter: { title: '函复移送单位', next: '以您的名义签发复函。', initial: { outcome: findings } },
    dispute: { title: '报请指定管辖', next: '等待指定期间，立案期限照常计算。' },
    designate: { title: '指定管辖', next: '线索移交被指定的单位。' },
  }
  return forms[act.value]
})
const preview = computed(() => (act.value === 'verify' ? null : props.clue.next.find(next => next.act === act.value)?.previewPath))
</script>

<template>
  <RequestForm v-if="form" v-bind="form" open :path="pathOf(`/api/clues/${clue.id}`, act)" :title="`${form.title} ${clue.number}`"
    :verb="form.verb ?? form.title" :preview="preview" :extra-body="{ version: clue.version }" @update:open="act = ''" @done="emit('done')" />
</template>
