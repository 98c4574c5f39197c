<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call, get } from '@/api/client'
import type { RowOf, Schemas } from '@/api/served'
import { words as known } from '@/api/words'
import type { FormAnswer } from '@/ui/answers'
import FormFields from '@/ui/FormFields.vue'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import MomentPicker from '@/ui/MomentPicker.vue'
import { plainText, today } from '@/ui/format'
import DispatchForm from './DispatchForm.vue'
import { priorities, type TaskFileView } from './task'

/** The dialogs of the actions on a task. */
const props = defineProps<{ task: TaskFileView, /** Chosen already, in the calendar. */ chosen?: { lead: string, second?: string, visitOn: string } }>()
const emit = defineEmits<{ done: [] }>()
const act = defineModel<string>({ required: true })

interface Triage { priority: Schemas['TaskPriority'], alert: boolean, dueOn: string | null, instruction: string }
const triage = ref<Triage>({ priority: 'normal', alert: false, dueOn: null, instruction: '' })
const dispatch = ref({ lead: '', second: '', visitOn: '', instruction: '', reason: '', partners: '', samplers: '', devices: [] as string[] })
const laterOf = (day?: string | null) => (day && day > today() ? day : today())
const textModel = ref({ reason: '', organisationId: '', until: '', measures: '' })
const units = ref<RowOf<'/api/organisations'>[]>([])
const invitation = ref({ personId: '', joining: 'partner' as Schemas['Joining'] })
const colleagues = ref<Schemas['InviteToTaskColleague'][]>([])
const stepAnswers = ref({ answers: [] as FormAnswer[] })

watch(act, async key => {
  triage.value = { priority: 'normal', alert: props.task.alert, dueOn: null, instruction: '' }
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
  [invitation.value, stepAnswers.value] = [{ personId: '', joining: 'partner' }, { answers: [] }]
  textModel.value = { reason: '', organisationId: '', until: '', measures: props.task.measures ?? '' }
  if (key === 'transfer') units.value = (await get('/api/organisations', { size: 200 })).items
  if (key === 'invite') colleagues.value = await get(`${taskPath()}/colleagues`)
})

const taskPath = () => `/api/tasks/${props.task.id}` as const
const version = () => props.task.version
const reasonBody = () => ({ reason: textModel.value.reason, version: version() })
const remarkBody = () => ({ remark: textModel.value.reason || null, version: version() })

/** Actions that ask only for a short text. */
const reasonActs: Record<string, { title: string, verb: string, label: string, next?: string, optional?: boolean, save: () => Promise<unknown> }> = {
  dismiss: { title: '撤销任务', verb: '撤销', label: '理由', next: '任务结束，线索回到“已核实”。', save: () => call('POST', `${taskPath()}/dismiss`, reasonBody()) },
  return: { title: '退回任务', verb: '退回', label: '退回理由', next: '退给派发单位重新安排。', save: () => call('POST', `${taskPath()}/return`, reasonBody()) },
  nobodyIn: { title: '上门无人', verb: '登记', label: '何时到场，看到的情况', next: '不算已检查，退给派发单位另排日期。', save: () => call('POST', `${taskPath()}/nobody-in`, reasonBody()) },
  askExtra: { title: '申请超频次检查', verb: '申请', label: '依据和理由', next: '局领导批准后才能派发。', save: () => call('POST', `${taskPath()}/ask-extra`, reasonBody()) },
  denyExtra: { title: '不批准超频次检查', verb: '不批准', label: '理由', save: () => call('POST', `${taskPath()}/deny-extra`, reasonBody()) },
  urge: { title: '督办任务', verb: '督办', label: '督办要求', next: '出现在承办人的“督办”里。', save: () => call('POST', `${taskPath()}/urge`, reasonBody()) },
  sendBack: { title: '退回返工', verb: '退回返工', label: '哪里不够、要补什么', next: '承办人重新检查或补充反馈。', save: () => call('POST', `${taskPath()}/send-back`, reasonBody()) },
  verify: { title: '核验反馈', verb: '核验通过', label: '核验意见', optional: true, save: () => call('POST', `${taskPath()}/verify`, remarkBody()) },
  close: { title: '办结任务', verb: '办结', label: '说明', optional: true, next: '任务结束；查实的线索进入立案。', save: () => call('POST', `${taskPath()}/close`, remarkBody()) },
}
const reasonAct = computed(() => reasonActs[act.value])
const openFlagFor = (wanted: (key: string) => boolean) => computed({ get: () => wanted(act.value), set: (on: boolean) => { if (!on) act.value = '' } })
const reasonOpen = openFlagFor(key => key in reasonActs)
const triageOpen = openFlagFor(key => key === 'triage')
const dispatchOpen = openFlagFor(key => key === 'dispatch')
const reassignOpen = openFlagFor(key => key === 'reassign')
const transferOpen = openFlagFor(key => key === 'transfer')
const extendOpen = openFlagFor(key => key === 'extend')
const feedbackOpen = openFlagFor(key => key === 'giveFeedback')
const inviteOpen = openFlagFor(key => key === 'invite')
const stepFormOpen = openFlagFor(key => key === 'fill')
const invite = () => call('POST', `${taskPath()}/invite`, { ...invitation.value, version: version() })
const submitStepForm = () => call('POST', `${taskPath()}/fill`, { ...stepAnswers.value, version: version() })
const doTriage = () =>
  call('POST', `${taskPath()}/triage`,
    { ...triage.value, dueOn: triage.value.dueOn || null, instruction: triage.value.instruction || null, version: version() })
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
const transfer = () => call('POST', `${taskPath()}/transfer`, { organisationId: textModel.value.organisationId, ...reasonBody() })
const extend = () => call('POST', `${taskPath()}/extend`, { until: textModel.value.until, ...reasonBody() })
const giveFeedback = () =>
  call('POST', `${taskPath()}/feedback`, { findings: textModel.value.reason, measures: textModel.value.measures || null, version: version() })
</script>

<template>
  <ActionDialog v-model="triage" v-model:open="triageOpen" :title="`研判任务 ${task.number}`" verb="研判完成" next="进入派发。" :save="doTriage" @done="emit('done')">
    <FormField v-slot="{ id }" field="priority" label="优先级" required hint="紧急、特急缩短每一环节的时限。">
      <el-radio-group aria-label="优先级" :id="id" v-model="triage.priority">
        <el-radio-button v-for="(word, key) in priorities" :key="key" :value="key">{{ word.word }}</el-radio-button>
      </el-radio-group>
    </FormField>
    <FormField v-slot="{ id }" field="alert" label="战时" hint="优先级提高一级，时限再减半；已经进入战时的，解除后自动恢复。"><el-switch :id="id" v-model="triage.alert" /></FormField>
    <FormField v-slot="{ id }" field="dueOn" label="办结期限" hint="不填则只按各环节时限。">
      <el-date-picker :id="id" v-model="triage.dueOn" type="date" value-format="YYYY-MM-DD" />
    </FormField>
    <FormField v-slot="{ id }" field="instruction" label="检查要求">
      <el-input :id="id" v-model="triage.instruction" type="textarea" :rows="3" placeholder="重点看什么、带什么设备" />
    </FormField>
  </ActionDialog>
  <ActionDialog v-model="dispatch" v-model:open="dispatchOpen" :title="`派发任务 ${task.number}`" verb="派发" next="两名执法人员收到待办。" :save="doDispatch"
    :check="checkCrew" @done="emit('done')">
    <DispatchForm v-model="dispatch" :task="task" />
  </ActionDialog>
  <ActionDialog v-model="dispatch" v-model:open="reassignOpen" :title="`改派任务 ${task.number}`" verb="改派" next="换下的人员不再承办，新的两人重新接受任务。" :save="reassign"
    :check="checkCrew" @done="emit('done')">
    <DispatchForm v-model="dispatch" :task="task" again />
    <FormField v-slot="{ id }" field="reason" label="改派的理由" required><el-input :id="id" v-model="dispatch.reason" type="textarea" :rows="2" /></FormField>
  </ActionDialog>
  <ActionDialog v-if="reasonAct" v-model="textModel" v-model:open="reasonOpen" :title="`${reasonAct.title} ${task.number}`" :verb="reasonAct.verb"
    :next="reasonAct.next" :save="reasonAct.save"
    @done="emit('done')">
    <FormField v-slot="{ id }" field="reason" :label="reasonAct.label" :required="!reasonAct.optional">
      <el-input :id="id" v-model="textModel.reason" type="textarea" :rows="4" />
    </FormField>
  </ActionDialog>
  <ActionDialog v-model="textModel" v-model:open="transferOpen" :title="`转办任务 ${task.number}`" verb="转办" next="由接收单位重新派人。" :save="transfer"
    @done="emit('done')">
    <FormField v-slot="{ id }" field="organisationId" label="接收单位" required>
      <el-select :id="id" v-model="textModel.organisationId" filterable>
        <el-option v-for="unit in units" :key="unit.id" :value="unit.id" :label="unit.name" />
      </el-select>
    </FormField>
    <FormField v-slot="{ id }" field="reason" label="理由" required><el-input :id="id" v-model="textModel.reason" type="textarea" :rows="3" /></FormField>
  </ActionDialog>
  <ActionDialog v-model="textModel" v-model:open="extendOpen" :title="`延期任务 ${task.number}`" verb="批准延期" :save="extend" @done="emit('done')">
    <FormField v-slot="{ id }" field="until" label="延至" required>
      <MomentPicker :id="id" v-model="textModel.until" />
    </FormField>
    <FormField v-slot="{ id }" field="reason" label="理由" required><el-input :id="id" v-model="textModel.reason" type="textarea" :rows="3" /></FormField>
  </ActionDialog>
  <ActionDialog v-model="textModel" v-model:open="feedbackOpen" :title="`补充反馈 ${task.number}`" verb="提交反馈" next="已封存的笔录不变，补充内容随任务核验。" :save="giveFeedback"
    @done="emit('done')">
    <FormField v-slot="{ id }" field="findings" label="补充情况" required><el-input :id="id" v-model="textModel.reason" type="textarea" :rows="4" /></FormField>
    <FormField v-slot="{ id }" field="measures" label="措施"><el-input :id="id" v-model="textModel.measures" type="textarea" :rows="2" /></FormField>
  </ActionDialog>
  <ActionDialog v-model="invitation" v-model:open="inviteOpen" :title="`协同或抄送 ${task.number}`" verb="通知" next="对方在“抄送我”里看到这项任务，不在本辖区的也能打开。"
    :save="invite" @done="emit('done')">
    <FormField field="joining" label="协同事项" required>
      <el-radio-group v-model="invitation.joining" aria-label="协同事项">
        <el-radio-button v-for="(one, key) in known.Joining" :key="key" :value="key">{{ one.word }}</el-radio-button>
      </el-radio-group>
    </FormField>
    <FormField v-slot="{ id }" field="personId" label="人员" required hint="找不到的人，请安全管理员先登记到人员名录。其他部门没有账号的人员，派发时写在协同单位里。">
      <el-select :id="id" v-model="invitation.personId" filterable placeholder="按姓名或者单位查找">
        <el-option v-for="one in colleagues" :key="one.personId" :value="one.personId" :label="plainText(`${one.name} · ${one.unit} ${one.jobTitle}`)" />
      </el-select>
    </FormField>
  </ActionDialog>
  <ActionDialog v-if="task.stepForm" v-model="stepAnswers" v-model:open="stepFormOpen" :title="task.stepForm.title" verb="提交" :next="`之后可以${task.waitsFor}。`"
    :save="submitStepForm"
    @done="emit('done')">
    <FormFields v-model="stepAnswers.answers" :form="task.stepForm" />
  </ActionDialog>
</template>
