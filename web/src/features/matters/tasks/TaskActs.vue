<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call, get, getAll } from '@/api/client'
import type { FormAnswer } from '@/ui/answers'
import FormFields from '@/ui/FormFields.vue'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { choicesFrom } from '@/ui/formOptions'
import RequestForm from '@/ui/RequestForm.vue'
import { perform } from '@/ui/feedback'
import { plainText, today } from '@/ui/format'
import OutreachForm from '../outreach/OutreachForm.vue'
import DispatchForm from './DispatchForm.vue'
import type { TaskFileView } from './task'
import { buildTaskForm } from './taskForms'

/** The dialogs of the actions on a task. */
const props = defineProps<{ task: TaskFileView, /** Chosen already, in the calendar. */ chosen?: { lead: string, second?: string, visitOn: string } }>()
const emit = defineEmits<{ done: [] }>()
const act = defineModel<string>({ required: true })

const dispatch = ref({ lead: '', second: '', visitOn: '', instruction: '', reason: '', partners: '', samplers: '', devices: [] as string[] })
const laterOf = (day?: string | null) => (day && day > today() ? day : today())
const stepAnswers = ref({ answers: [] as FormAnswer[] })
const choices = ref<Record<string, string>>({})
const form = computed(() => buildTaskForm(act.value, props.task, choices.value))
const isOpen = computed({ get: () => act.value !== '', set: on => { if (!on) act.value = '' } })

async function loadChoices(key: string) {
  if (key === 'transfer') return choicesFrom(await getAll('/api/organisations'))
  const colleagues = key === 'invite' ? await get(`${taskPath()}/colleagues`) : []
  return Object.fromEntries(colleagues.map(one => [one.personId, plainText(`${one.name} · ${one.unit} ${one.jobTitle}`)]))
}

watch(act, async key => {
  dispatch.value = {
    lead: '', second: '', visitOn: today(), instruction: props.task.instruction ?? '', reason: '', partners: props.task.partners ?? '',
    samplers: props.task.samplers ?? '', devices: props.task.devices.map(one => one.code),
    ...(key === 'reassign' ? { lead: props.task.crew[0]?.personId ?? '', second: props.task.crew[1]?.personId ?? '', visitOn: laterOf(props.task.visitOn) }
      : {}),
  }
  if (props.chosen) {
    const { lead, second } = dispatch.value
    // If the second officer becomes the lead, the former lead becomes the second.
    dispatch.value = { ...dispatch.value, ...props.chosen, second: props.chosen.second ?? (second === props.chosen.lead ? lead : second) }
  }
  [stepAnswers.value, choices.value] = [{ answers: [] }, {}]
  choices.value = await perform(() => loadChoices(key)) ?? {}
})

const taskPath = () => `/api/tasks/${props.task.id}` as const
const version = () => props.task.version
const submitStepForm = () => call('POST', `${taskPath()}/fill`, { ...stepAnswers.value, version: version() })
const checkCrew = () => ({ lead: dispatch.value.lead ? undefined : ['请选择主办人。'], second: dispatch.value.second ? undefined : ['请选择协办人。'] })
const doDispatch = () => {
  const { lead, second, visitOn, instruction, partners, samplers, devices } = dispatch.value
  return call('POST', `${taskPath()}/dispatch`, {
    lead, second, visitOn, instruction: instruction || null, partners: partners || null, samplers: samplers || null, devices, version: version(),
  })
}
const reassign = () => {
  const { lead, second, visitOn, reason, devices } = dispatch.value
  return call('POST', `${taskPath()}/reassign`, { lead, second, visitOn, reason, devices, version: version() })
}
</script>

<template>
  <RequestForm v-if="form" v-model:open="isOpen" v-bind="form" :extra-body="{ version: task.version }" @done="emit('done')" />
  <OutreachForm v-else-if="act === 'outreach'" v-model:open="isOpen" :task="task.id" :version="task.version" @done="emit('done')" />
  <ActionDialog v-else-if="act === 'dispatch'" v-model="dispatch" v-model:open="isOpen" :title="`派发任务 ${task.number}`" verb="派发"
    next="两名执法人员收到待办。" :save="doDispatch" :check="checkCrew" @done="emit('done')">
    <DispatchForm v-model="dispatch" :task="task" />
  </ActionDialog>
  <ActionDialog v-else-if="act === 'reassign'" v-model="dispatch" v-model:open="isOpen" :title="`改派任务 ${task.number}`" verb="改派"
    next="被替换的人员不再承办，新指定的两人须重新接受任务。" :save="reassign" :check="checkCrew" @done="emit('done')">
    <DispatchForm v-model="dispatch" :task="task" again />
    <FormField v-slot="{ id }" field="reason" label="改派的理由" required><el-input :id="id" v-model="dispatch.reason" type="textarea" :rows="2" /></FormField>
  </ActionDialog>
  <ActionDialog v-else-if="act === 'fill' && task.stepForm" v-model="stepAnswers" v-model:open="isOpen" :title="task.stepForm.title" verb="提交"
    :next="`之后可以${task.waitsFor}。`" :save="submitStepForm" @done="emit('done')">
    <FormFields v-model="stepAnswers.answers" :form="task.stepForm" />
  </ActionDialog>
</template>
