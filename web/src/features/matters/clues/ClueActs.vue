<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { call, pathOf } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import type { FormValues } from '@/ui/formOptions'
import RequestForm from '@/ui/RequestForm.vue'
import { showSuccess } from '@/ui/feedback'
import FormField from '@/ui/FormField.vue'
import { plainText, today } from '@/ui/format'
import type { ClueFileView } from './clue'

/** The dialogs of the actions on a clue. */
const props = defineProps<{ clue: ClueFileView }>()
const emit = defineEmits<{ done: [] }>()
const act = defineModel<string>({ required: true })
const router = useRouter()

const opinion = ref({ opinion: '', joinTaskId: '', along: [] as string[] })
const extendForm = ref({ reason: '' })
const joinableTasks = computed(() => props.clue.tasks.filter(task => task.joinable))
const unverifiedClues = computed(() => props.clue.doubles.filter(one => one.state !== 'inspecting'))
watch(act, () => {
  // Clues about the same outlet are the same matter, so their task is preselected. For other duplicates, the verifier decides.
  const sameOutletTask = joinableTasks.value.find(task => props.clue.thread.some(one => one.taskId === task.id))
  opinion.value = { opinion: '', joinTaskId: sameOutletTask?.id ?? '', along: [] }
  extendForm.value = { reason: '' }
})
const openFlagFor = (key: string) => computed({ get: () => act.value === key, set: on => { if (!on) act.value = '' } })
const isVerifyOpen = openFlagFor('verify')
const actForms = {
  dismiss: { word: '排除', next: '线索结束，理由记入办理记录。' }, transfer: { word: '移送', next: '以您的名义签发移送函，本单位不再办理。' }, reply: { word: '记录答复' },
  receipt: { word: '登记签收' }, outcome: { word: '登记办理结果' },
  redirect: { word: '更正接收单位', next: '另出一份移送函，期限重新计算。' }, amendTransfer: { word: '更正签收和结果' },
  logLetter: { word: '登记来函', next: '答复期限从签收日起算。' }, answerLetter: { word: '函复移送单位', next: '以您的名义签发复函。' },
  dispute: { word: '报请指定管辖', next: '等待指定期间，立案期限照常计算。' }, designate: { word: '指定管辖', next: '线索交给被指定的单位。' },
}
const isFormOpen = computed({ get: () => act.value in actForms, set: on => { if (!on) act.value = '' } })
const form = computed<{ word: string, next?: string } | undefined>(() => actForms[act.value as keyof typeof actForms])
const given = computed(() => {
  const it = props.clue.transfer
  const drafts: Record<string, FormValues> = {
    receipt: { on: today() },
    amendTransfer: { receivedOn: it?.receivedOn, outcome: it?.outcome ?? '' },
    logLetter: { from: it?.unit ?? '', number: it?.letter ?? '', receivedOn: it?.receivedOn ?? today(), answerBy: it?.dueOn ?? null },
    answerLetter: { outcome: props.clue.findings ?? '' },
  }
  return drafts[act.value]
})
const isExtendOpen = openFlagFor('extendFiling')
const cluePath = () => `/api/clues/${props.clue.id}` as const
const version = () => props.clue.version

const extend = () => call('POST', `${cluePath()}/extend-filing`, { reason: extendForm.value.reason, version: version() })

async function verify() {
  const result = await call('POST', `${cluePath()}/verify`, { ...opinion.value, joinTaskId: opinion.value.joinTaskId || null, version: version() })
  showSuccess(`已${opinion.value.joinTaskId ? '并入' : '发起'}任务 ${result.taskNumber}`)
  await router.push(`/tasks/${result.taskId}`)
}
</script>

<template>
  <ActionDialog v-model="opinion" v-model:open="isVerifyOpen" :title="`核实线索 ${clue.number}`" verb="核实" next="发起任务，进入研判和派发。" :save="verify" @done="emit('done')">
    <FormField v-slot="{ id }" field="opinion" label="处理意见" required>
      <el-input :id="id" v-model="opinion.opinion" type="textarea" :rows="3" placeholder="例如：情况具体，建议现场核查" />
    </FormField>
    <FormField v-if="joinableTasks.length" v-slot="{ id }" field="joinTaskId" label="并入任务" hint="同一对象已有任务在办，可以并入一起检查。">
      <el-select :id="id" v-model="opinion.joinTaskId" clearable placeholder="不并入，发起新任务">
        <el-option v-for="task in joinableTasks" :key="task.id" :value="task.id" :label="`${task.number} ${task.title}`" />
      </el-select>
    </FormField>
    <FormField v-if="unverifiedClues.length" field="along" label="一并核实" hint="是同一事项的，并入同一项任务，只去一次。">
      <el-checkbox-group v-model="opinion.along" class="doubles" aria-label="一并核实">
        <el-checkbox v-for="one in unverifiedClues" :key="one.id" :value="one.id">{{ one.number }} {{ plainText(one.content).slice(0, 60) }}</el-checkbox>
      </el-checkbox-group>
    </FormField>
  </ActionDialog>
  <RequestForm v-model:open="isFormOpen" :path="pathOf(cluePath(), act)" :title="`${form?.word} ${clue.number}`" :verb="form?.word ?? ''" :next="form?.next"
    :given="given" :fit="clue.transfer?.unit || act !== 'logLetter' ? undefined : { reason: null }"
    :preview="clue.next.find(next => next.act === act)?.previewPath" :along="{ version: clue.version }" @done="emit('done')" />
  <ActionDialog v-model="extendForm" v-model:open="isExtendOpen" title="批准延长立案期限" verb="批准延长" next="依法只能延长一次。" :save="extend" @done="emit('done')">
    <FormField v-slot="{ id }" field="reason" label="理由" required><el-input :id="id" v-model="extendForm.reason" type="textarea" :rows="3" /></FormField>
  </ActionDialog>
</template>

<style scoped>
.doubles :deep(.el-checkbox) { display: flex; height: auto; margin: 0 0 var(--gap-2); white-space: normal; }
</style>
