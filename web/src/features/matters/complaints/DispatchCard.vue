<script setup lang="ts">
import { computed, provide, reactive, ref, shallowRef, watch } from 'vue'
import { call, get } from '@/api/client'
import { asProblem, type Problem } from '@/api/problem'
import ActionButtons from '@/ui/ActionButtons.vue'
import { useAssistantOn } from '@/ui/assistant/useAssistant'
import FirmPicker from '@/ui/FirmPicker.vue'
import { formTie } from '@/ui/form'
import FormField from '@/ui/FormField.vue'
import { maxLengthOf } from '@/ui/limits'
import MomentPicker from '@/ui/MomentPicker.vue'
import type { PageAction } from '@/ui/nextActions'
import { showSuccess } from '@/ui/feedback'
import { plainText } from '@/ui/format'
import AssistantSuggestion from './AssistantSuggestion.vue'
import { sourcesChosen, wholeDay, type Beside, type Complaint, type Proposal } from './complaint'
import StepCard from './StepCard.vue'

/** 受理并派发, prefilled from the known facts. A user who may not dispatch only accepts; a complaint that was already accepted is only dispatched. */
const props = defineProps<{ one: Complaint, version: number, dispatches: boolean, like: Beside['like'], others: PageAction[], returned?: string | null }>()
const emit = defineEmits<{ done: [], act: [key: string], proposed: [proposal: Proposal] }>()
const NONE = 'none'
const isNew = props.one.state === 'received'
const proposal = shallowRef<Proposal>()
const problem = shallowRef<Problem>()
const busy = ref(true)
const isPickingFirm = ref(false)
const isAssistantOn = useAssistantOn()
const model = reactive({
  firm: null as string | null, matter: '', place: '', crew: [] as string[], visitOn: '', feedbackBy: null as string | null | undefined,
  matters: [] as string[], instruction: '', joins: null as string | null,
})
provide(formTie, { errors: computed(() => problem.value?.errors ?? {}), name: () => {} })
/** Marks the fields that the user has set, which a new proposal must not overwrite. */
const userEdited = { crew: false, feedbackBy: false }

let latestRequest = 0
async function loadProposal() {
  const [thisRequest, isFirst] = [++latestRequest, !proposal.value]
  busy.value = true
  try {
    const query = isFirst ? { enterpriseId: sourcesChosen.get(props.one.id) } : { enterpriseId: model.firm ?? NONE, on: model.visitOn || undefined }
    const answer = await get(`/api/complaints/${props.one.id}/proposal`, query)
    if (thisRequest !== latestRequest) return
    if (isFirst) Object.assign(model, { firm: answer.enterpriseId, matter: answer.matter, place: answer.place, instruction: answer.instruction })
    const unlisted = model.firm !== null && !answer.suspects.some(firm => firm.id === model.firm)
    if (unlisted || answer.suspects.length === 0) isPickingFirm.value = true
    if (answer.running?.id !== proposal.value?.running?.id) model.joins = answer.running?.number ?? null
    const freeIds = answer.officers.map(officer => officer.personId)
    model.crew = userEdited.crew ? model.crew.filter(id => freeIds.includes(id)) : freeIds.slice(0, 2)
    model.visitOn = answer.visitOn
    if (!userEdited.feedbackBy) model.feedbackBy = answer.feedbackBy
    proposal.value = answer
    emit('proposed', answer)
  }
  catch (thrown) { problem.value = asProblem(thrown) }
  if (thisRequest === latestRequest) busy.value = false
}
void loadProposal()
function chooseFirm(firm: string | null) {
  model.firm = firm
  void loadProposal()
}
watch(model, () => { if (!busy.value) problem.value = undefined })

/** The complaints that this one can join: the proposed one, then similar ones that are being handled, one per clue. */
const joinable = computed(() => {
  const running = proposal.value?.running
  const like = props.like.filter(other => other.state === 'accepted' && other.clueId).map(other => ({ ...other, gist: other.place }))
  return [...running ? [running] : [], ...like].filter((one, path, all) => all.findIndex(other => other.clueId === one.clueId) === path)
})
const sendsCrew = computed(() => props.dispatches && !model.joins)
const verb = computed(() => (model.joins ? '受理并入' : !isNew ? '派发' : sendsCrew.value ? '受理并派发' : '受理'))
const crewFault = computed(() => (!sendsCrew.value || model.crew.length === 2 || !proposal.value ? ''
  : proposal.value.officers.length < 2 ? '当日可派的持证人员不足两名，请调整到场日期。' : '请选择两名执法人员。'))
async function send() {
  const path = `/api/complaints/${props.one.id}` as const
  const acceptBody = { version: props.version, matter: model.matter, enterpriseId: model.firm, place: model.firm ? null : model.place }
  const dispatchBody = {
    ...acceptBody, lead: model.crew[0]!, second: model.crew[1]!, visitOn: model.visitOn, feedbackBy: model.feedbackBy, instruction: model.instruction,
    matters: model.matters,
  }
  busy.value = true
  try {
    if (!sendsCrew.value) await call('POST', `${path}/accept`, { ...acceptBody, joinNumber: model.joins })
    else if (isNew) await call('POST', `${path}/accept-dispatch`, dispatchBody)
    else await call('POST', `${path}/dispatch`, dispatchBody)
    showSuccess(`已${verb.value}`)
  }
  catch (thrown) { problem.value = asProblem(thrown) }
  busy.value = false
  emit('done')
}
const faults = computed(() => problem.value && [...new Set([problem.value.title, ...problem.value.errors.lead ?? [], ...problem.value.errors.second ?? []])])
</script>

<template>
  <StepCard :number="2" :title="isNew ? '受理并派发' : '派发'" stands="due" note="已根据来件自动填写，请核对">
    <p v-if="returned" class="fault">执法人员退回：{{ plainText(returned) }}</p>
    <template v-if="proposal">
      <template v-if="isNew">
        <FormField v-slot="{ id }" field="enterpriseId" label="被反映方" class="noted">
          <button v-if="proposal.suspects.length" type="button" class="as-link note" @click="isPickingFirm = !isPickingFirm; chooseFirm(null)">
            {{ isPickingFirm ? '查看建议的企业' : '另选企业，或到现场后确定' }}
          </button>
          <FirmPicker v-if="isPickingFirm" :id="id" :model-value="model.firm" @update:model-value="chooseFirm" />
          <div v-else :id="id" role="radiogroup" aria-label="被反映方" class="suspects in-column-close">
            <label v-for="(firm, at) in proposal.suspects" :key="firm.id" :class="{ on: model.firm === firm.id }">
              <input type="radio" :name="id" :checked="model.firm === firm.id" @change="chooseFirm(firm.id)">
              <span class="grow"><b>{{ at + 1 }}　{{ plainText(firm.name) }}</b><small>{{ plainText(firm.why) }}</small></span>
              <em v-if="firm.likely">最可能</em>
            </label>
          </div>
        </FormField>
        <AssistantSuggestion v-if="isAssistantOn" :of="one.id" :chosen="{ kind: one.kind, county: one.division.slice(0, 6), source: model.firm }"
          @take="(_, firm) => chooseFirm(firm)" />
        <FormField v-if="!model.firm && !model.joins" v-slot="{ id }" field="place" label="检查地点" class="noted">
          <span class="note">未选企业时填写，请勿填写举报人住址</span><el-input :id="id" v-model="model.place" :maxlength="maxLengthOf('/api/complaints/{}/accept', 'place')" />
        </FormField>
        <el-checkbox v-for="other in joinable" :key="other.number" :model-value="model.joins === other.number" class="joins"
          @update:model-value="on => { model.joins = on ? other.number : null }">
          {{ other.state === 'replied' ? `并入已答复的${other.number}，根据该次检查结果答复` : `并入正在办理的${other.number}，一次检查，一并答复` }}
          <small>{{ plainText(other.gist) }}</small>
        </el-checkbox>
        <FormField v-slot="{ id }" field="matter" label="核查事项" class="noted">
          <span class="note">将写入任务和审批表，请勿包含可识别举报人的信息</span>
          <el-input :id="id" v-model="model.matter" type="textarea" :autosize="{ minRows: 1, maxRows: 4 }"
            :maxlength="maxLengthOf('/api/complaints/{}/accept', 'matter')" />
        </FormField>
      </template>
      <template v-if="sendsCrew">
        <FormField v-slot="{ id }" field="crew" label="执法人员" class="noted">
          <span class="note">执法证有效，无须回避；第一位为主办人</span>
          <el-select :id="id" v-model="model.crew" multiple :multiple-limit="2" placeholder="请选两人" @change="userEdited.crew = true">
            <el-option v-for="officer in proposal.officers" :key="officer.personId" :value="officer.personId" :label="officer.name">
              {{ officer.name }} <span class="hint">{{ officer.unit }}，{{ officer.busy ? `当天已有 ${officer.busy} 项` : '当天有空' }}</span>
            </el-option>
          </el-select>
        </FormField>
        <div class="pair">
          <FormField v-slot="{ id }" field="visitOn" label="到场日期">
            <el-date-picker :id="id" v-model="model.visitOn" value-format="YYYY-MM-DD" :clearable="false" @change="loadProposal" />
          </FormField>
          <FormField v-slot="{ id }" field="feedbackBy" label="反馈期限" class="noted">
            <span v-if="proposal.feedbackBy" class="note">按期限倒排</span>
            <MomentPicker :id="id" :model-value="model.feedbackBy" placeholder="按各环节时限"
              @update:model-value="at => { [model.feedbackBy, userEdited.feedbackBy] = [wholeDay(at), true] }" />
          </FormField>
        </div>
        <FormField v-slot="{ id }" field="matters" label="检查清单" class="noted">
          <span v-if="proposal.checklist" class="note">已带{{ proposal.checklist }}</span>
          <el-select :id="id" v-model="model.matters" multiple collapse-tags placeholder="需要时加选检查事项"
            :options="proposal.matters" :props="{ value: 'code', label: 'name' }" />
        </FormField>
        <FormField v-slot="{ id }" field="instruction" label="检查要求">
          <el-input :id="id" v-model="model.instruction" maxlength="2000" placeholder="选填" />
        </FormField>
      </template>
    </template>
    <template #foot>
      <p v-if="faults || crewFault" class="fault" role="alert">{{ faults?.join(' ') ?? crewFault }}</p>
      <p v-else class="hint">
        {{ model.joins ? '不另行派人，期限以最早到期的一件为准' : !isNew ? '同时出具检查审批表和通知书' : sendsCrew ? '一次完成：受理、登记线索、派发任务、拟定回告' : '受理后由执法负责人派发' }}
      </p>
      <div class="buttons">
        <el-button type="primary" :loading="busy" :disabled="!proposal || crewFault !== ''" @click="send">{{ verb }}</el-button>
        <ActionButtons :acts="others" @act="key => emit('act', key)" />
      </div>
    </template>
  </StepCard>
</template>

<style scoped>
.noted { position: relative; } .note { position: absolute; top: 1px; right: 0; font-size: 12px; } span.note { color: var(--ink-3); }
.suspects label { display: flex; align-items: center; gap: 10px; padding: 5px 10px; border: 1px solid #cfd7d3; border-radius: var(--radius); cursor: pointer; }
.suspects .on { border-color: var(--accent); background: var(--accent-soft); }
.suspects input { accent-color: var(--accent); } .suspects b { font-weight: 500; }
small { display: block; color: var(--ink-3); font-size: 12px; font-weight: 400; }
.suspects em { flex: none; color: var(--in-time-text); font-size: 12px; font-style: normal; }
.joins { height: auto; margin: 0; padding: var(--gap-2) 10px; border-radius: var(--radius); background: #fdf6e3; white-space: normal; }
.joins :deep(.el-checkbox__label) { line-height: 1.5; }
.pair { display: grid; grid-template-columns: minmax(0, 5fr) minmax(0, 6fr); gap: var(--gap-2); } .pair :deep(.el-date-editor) { width: 100%; }
.buttons { display: flex; flex-wrap: wrap; align-items: flex-start; gap: var(--gap-2); }
</style>
