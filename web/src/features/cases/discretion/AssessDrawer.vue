<script setup lang="ts">
import { useTimeoutFn } from '@vueuse/core'
import { computed, ref, shallowRef, watch } from 'vue'
import { call, get } from '@/api/client'
import { asProblem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import FormDrawer from '@/ui/FormDrawer.vue'
import FormField from '@/ui/FormField.vue'
import FormPage from '@/ui/FormPage.vue'
import LoadState from '@/ui/LoadState.vue'
import { showSuccess } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import { optionsOf } from '@/ui/tone'
import { yuan, type CaseFileView } from '../ordinary/case'
import { rangeText } from '../ordinary/range'
import { titled, violationOf } from '../ordinary/violations'
import { draftReasonFromFile, draftReasonFromGrades } from './draftReason'
import EvidencePicker from './EvidencePicker.vue'
import FineStepTable from './FineStepTable.vue'
import KnownLine from './KnownLine.vue'
import PutRightOffer from './PutRightOffer.vue'
import SpreadChart from './SpreadChart.vue'
import SwayChart from './SwayChart.vue'
import { adjustments, firstTable, gradesOf } from './tables'

/** 裁量: the case file proposes the grades, the table suggests an amount, and the user confirms the amount and gives the reason. */
const props = defineProps<{ file: CaseFileView, violation?: number }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()
const id = props.file.case.id
const thisViolation = computed(() => violationOf(props.file, props.violation))

interface Model {
  tableId: string, followed: boolean, chosen: Record<string, string | undefined>, evidence: Record<string, string[] | undefined>
  adjustment: Schemas['AdjustmentKind'], percent?: number, confirmed?: number, reason: string, deviation: string, outlierReason: string
}
const model = ref<Model>({ tableId: '', followed: false, chosen: {}, evidence: {}, adjustment: 'none', reason: '', deviation: '', outlierReason: '' })
const suggestion = shallowRef<Schemas['SuggestFineSuggestion']>()
const refusalText = ref('')

const load = useLoad(async () => {
  const query = { violation: props.violation }
  const [{ tables }, aid, like, other] = await Promise.all([
    get(`/api/cases/${id}/choices`, query), get(`/api/cases/${id}/weighing`, query), get(`/api/cases/${id}/like`, query), compareLaws(),
  ])
  const previous = thisViolation.value.assessment
  const reusable = tables.some(one => one.id === previous?.tableId) ? previous : undefined
  const tableId = reusable?.tableId ?? firstTable(tables)
  const groundKinds = aid.grounds.map(ground => ground.kind)
  model.value = {
    tableId, followed: !!reusable, percent: aid.cut?.least,
    reason: previous?.reason ?? '',
    confirmed: previous?.confirmed, deviation: previous?.deviation ?? '', outlierReason: previous?.outlierReason ?? '',
    chosen: { ...proposeChoices(aid, tableId), ...Object.fromEntries((reusable?.choices ?? []).map(one => [one.factorId, one.optionId])) },
    evidence: Object.fromEntries((reusable?.choices ?? []).map(one => [one.factorId, [...one.evidenceIds]])),
    adjustment: groundKinds.includes('mitigated') ? 'mitigated' : groundKinds.includes('lighter') ? 'lighter' : 'none',
  }
  return { tables, aid, like, other }
}, false)
watch(open, now => {
  load.data.value = undefined
  if (now) void load.reload()
}, { immediate: true })

// Fetches the comparison with the other law if the law has changed since the act. There is no comparison for a basis that no longer fits the facts.
async function compareLaws() {
  const { law } = thisViolation.value
  if (!law?.candidates.some(one => !one.inForceOnActDay)) return undefined
  const request = { key: law.chosen.key, counted: law.counted ?? undefined, compared: law.compared ?? undefined, found: law.found?.join(',') || undefined }
  return get(`/api/cases/${id}/basis-outlook`, { ...request, violation: props.violation }).then(outlook => outlook.comparison, () => undefined)
}

const proposeChoices = (aid: Schemas['ReadWeighingAid'], tableId: string) =>
  Object.fromEntries(aid.proposals.filter(one => one.tableId === tableId).map(one => [one.factorId, one.optionId]))
const table = computed(() => load.data.value?.tables.find(one => one.id === model.value.tableId))
const proposalOf = (factorId: string) => load.data.value?.aid.proposals.find(one => one.tableId === model.value.tableId && one.factorId === factorId)
function changeTable() {
  const [{ aid }, { tableId }] = [load.data.value!, model.value]
  Object.assign(model.value, { chosen: proposeChoices(aid, tableId), evidence: {}, followed: false })
}

// An example table is a basis of the amount only if the officer adopts it.
const usesTable = computed(() => !!table.value && (!table.value.exampleOnly || model.value.followed || model.value.adjustment !== 'none'))
const draftedReason = computed(() => load.data.value
  && (usesTable.value ? draftReasonFromGrades(table.value!.factors, model.value.chosen) : draftReasonFromFile(load.data.value.aid.known)))
// The draft follows the grades, and what the officer added to it stays.
watch([draftedReason, load.data], ([draft], [before]) => {
  const { reason } = model.value
  if (draft !== undefined) model.value.reason = reason && before ? reason.replace(before, () => draft) : reason || draft
}, { flush: 'sync' })
const request = computed(() => ({
  choices: Object.entries(model.value.chosen).flatMap(([factorId, optionId]) =>
    optionId ? [{ factorId, optionId, evidenceIds: model.value.evidence[factorId] ?? [] }] : []),
  adjustment: model.value.adjustment, adjustmentPercent: model.value.percent ?? 0,
}))
const suggestTimer = useTimeoutFn((requestNumber: number) => void fetchSuggestion(requestNumber), 200, { immediate: false })
let latestRequest = 0
watch([table, request], () => {
  suggestTimer.stop()
  const requestNumber = ++latestRequest
  if (table.value) suggestTimer.start(requestNumber)
  else [suggestion.value, refusalText.value] = [undefined, '']
})
async function fetchSuggestion(requestNumber: number) {
  try {
    const answer = await call('POST', `/api/cases/${id}/assess/suggest`, {
      tableId: model.value.tableId, ...request.value, reason: '（计算预览）', violation: props.violation,
    })
    if (requestNumber === latestRequest) [suggestion.value, refusalText.value] = [answer, '']
  }
  catch (thrown) {
    if (requestNumber === latestRequest) [suggestion.value, refusalText.value] = [undefined, asProblem(thrown).message]
  }
}

const deviates = computed(() => usesTable.value && !!suggestion.value && !!model.value.confirmed && model.value.confirmed !== suggestion.value.final
  && !(suggestion.value.interval && model.value.adjustment !== 'none'))
const isOutlier = computed(() => {
  const [spread, amount] = [load.data.value?.like.spread, model.value.confirmed]
  return !!spread && !!amount && (amount < spread.usualFrom || amount > spread.usualTo)
})
const check = (now: Model) => ({
  confirmed: now.confirmed ? undefined : ['请确认罚款数额'], reason: now.reason.trim() ? undefined : ['请填写裁量理由'],
  deviation: deviates.value && !now.deviation.trim() ? ['请填写不采用计算结果的原因'] : undefined,
  outlierReason: isOutlier.value && !now.outlierReason.trim() ? ['请填写本案与类案的区别'] : undefined,
})
async function save() {
  const { tableId, confirmed, reason, deviation, outlierReason } = model.value
  await call('POST', `/api/cases/${id}/assess`, {
    ...request.value, ...usesTable.value ? { tableId } : { tableId: null, choices: [] }, confirmed: confirmed ?? 0, reason, deviation, outlierReason,
    violation: props.violation, version: props.file.case.version,
  })
  showSuccess('已保存裁量')
  open.value = false
  emit('done')
}
</script>

<template>
  <FormDrawer v-slot="{ close }" v-model="open" :title="titled('裁量', file, violation)" :width="1180">
    <LoadState :load="load">
      <template #default="{ data: { tables, aid, like, other } }">
        <div class="scales">
          <FormPage v-model="model" name="" :save="save" :check="check" verb="确认裁量" @cancel="close"
            :next="deviates ? '偏离计算结果，须经负责人批准；超出裁量表幅度的须集体讨论。' : usesTable ? '裁量表、各因素的选择和计算过程一并存档。' : '数额和理由一并存档。'">
            <p v-if="thisViolation.law" class="hint">
              依据 {{ thisViolation.law.chosen.penaltyLaw }}{{ thisViolation.law.chosen.tier?.when ? `（${thisViolation.law.chosen.tier.when}）` : '' }}，法定幅度
              {{ rangeText(thisViolation.law.chosen, thisViolation.law.counted) }}{{ thisViolation.law.chosen.tier?.fine?.order === 'may' ? '；也可不罚款' : '' }}
            </p>
            <p v-if="other?.ceiling === 0" class="fault">{{ other.said }}</p>
            <p v-else-if="other?.ceiling" class="fault">从旧兼从轻：罚款不得超过{{ other.other?.penaltyLaw }}的最高额 {{ yuan(other.ceiling) }}。</p>
            <FormField v-if="tables.length" v-slot="{ id: field }" field="tableId" label="裁量表"
              :hint="model.tableId || firstTable(tables) ? undefined : tables[0]?.ofTier ? '该档有多张裁量表，请选择与本案相符的一张' : '案卷未注明属于水污染还是大气污染，请选择相应的裁量表'">
              <el-select :id="field" v-model="model.tableId" clearable placeholder="不使用裁量表" class="whole" @change="changeTable"
                :options="tables" :props="{ value: 'id', label: 'title' }" />
            </FormField>
            <div v-if="table?.exampleOnly" class="note">
              {{ table.nationalFactors ? '因素和档次取自国家参考；折算成数额的公式为示例，' : '示例表：数值' }}不属于任何省份，仅供参考。文书仅载明情节、法定幅度和裁量理由，不写表名和算式。
              <el-checkbox :model-value="usesTable" :disabled="model.adjustment !== 'none'" @change="model.followed = !model.followed">本案参考此表</el-checkbox>
            </div>
            <template v-if="table">
              <FormField v-for="factor in table.factors" :key="factor.id" v-slot="{ id: field }" :field="factor.id" :label="factor.name">
                <span class="factor">
                  <el-select :id="field" v-model="model.chosen[factor.id]" :clearable="!proposalOf(factor.id)" placeholder="未查明，按最轻档计"
                    :options="gradesOf(factor)" />
                  <EvidencePicker v-if="model.chosen[factor.id]" v-model="model.evidence[factor.id]" :file="file" :label="`证明${factor.name}的证据`" />
                </span>
                <p v-if="proposalOf(factor.id)" class="known">
                  <StateTag v-if="proposalOf(factor.id)!.optionId === model.chosen[factor.id]" word="据案卷材料" tone="good" />
                  <StateTag v-else word="与案卷不同" tone="near" /> <KnownLine :known="proposalOf(factor.id)!.by" />
                </p>
              </FormField>
            </template>
            <FormField v-slot="{ id: field }" field="adjustment" label="从重、从轻、减轻"
              :hint="aid.grounds.map(one => `已适用：${one.name}（${words.LeniencyKind[one.kind].word}）`).join('；') || undefined">
              <span class="adjust">
                <el-select :id="field" v-model="model.adjustment" :options="optionsOf(adjustments)" />
                <template v-if="table && model.adjustment !== 'none'">
                  <el-input-number v-model="model.percent" :min="0" :max="100" :controls="false" aria-label="调整幅度" />
                  <span v-if="aid.cut && model.adjustment === 'lighter'">%（占计算数额，{{ aid.cut.least }}% 至 {{ aid.cut.most }}%）</span>
                  <span v-else>%（占法定{{ model.adjustment === 'mitigated' ? '最低' : '最高' }}额）</span>
                </template>
                <span v-else-if="model.adjustment === 'mitigated'">须已在“适用清单事项”中认定，并经集体讨论</span>
              </span>
            </FormField>
            <FormField v-slot="{ id: field }" field="confirmed" label="确认罚款数额（元）" required>
              <el-input-number :id="field" v-model="model.confirmed" :min="0" :precision="2" :controls="false" />
            </FormField>
            <PutRightOffer v-if="file.case.inspectionId" :record-id="file.case.inspectionId" @taken="sentence => { model.reason += sentence }" />
            <FormField v-slot="{ id: field }" field="reason" label="裁量理由" required hint="已按案卷起草，请核对、补充；写入调查报告、告知书和决定书。">
              <el-input :id="field" v-model="model.reason" type="textarea" :rows="3" />
            </FormField>
            <FormField v-if="deviates" v-slot="{ id: field }" field="deviation" label="偏离计算结果的原因" required hint="送负责人批准，并写入文书。">
              <el-input :id="field" v-model="model.deviation" type="textarea" :rows="2" maxlength="500" />
            </FormField>
            <FormField v-if="isOutlier" v-slot="{ id: field }" field="outlierReason" label="与类案不同的原因" required hint="数额在类案的通常范围以外；供审查人员核对。">
              <el-input :id="field" v-model="model.outlierReason" type="textarea" :rows="2" maxlength="500" />
            </FormField>
          </FormPage>
          <aside>
            <p v-if="refusalText" class="fault" role="alert">{{ refusalText }}</p>
            <section v-if="suggestion" aria-live="polite">
              <p class="sum">
                <b>建议 {{ yuan(suggestion.final) }}</b>
                <el-button size="small" @click="Object.assign(model, { confirmed: suggestion.final, followed: true })">采用</el-button>
              </p>
              <p>{{ plainText(suggestion.paragraph) }}</p>
              <p v-if="suggestion.needsDiscussion" class="fault">调整超出裁量表幅度，须经集体讨论。</p>
              <details :open="!table?.exampleOnly"><summary>计算过程</summary><FineStepTable :steps="suggestion.steps" /></details>
            </section>
            <section v-if="suggestion?.sways.length">
              <SwayChart :sways="suggestion.sways" :now="suggestion.final" />
              <p v-for="edge in suggestion.edges" :key="edge">{{ edge }}。</p>
            </section>
            <section><SpreadChart :found="like" :own="model.confirmed ?? suggestion?.final" /></section>
          </aside>
        </div>
      </template>
    </LoadState>
  </FormDrawer>
</template>

<style scoped>
.scales { display: grid; grid-template-columns: minmax(0, 1fr) minmax(0, 1fr); gap: var(--gap-6); align-items: start; }
aside { position: sticky; top: 0; display: flex; flex-direction: column; gap: var(--gap-3); font-size: 13px; }
aside section { padding: var(--gap-3); background: var(--page); border-radius: var(--radius); }
.sum { display: flex; gap: var(--gap-3); align-items: center; margin-bottom: var(--gap-2); font-size: 18px; }
summary { margin-top: var(--gap-2); color: var(--accent); }
.note { padding: var(--gap-2) var(--gap-3) 0; background: #fdf6e3; border: 1px solid #ecd9a0; border-radius: var(--radius); font-size: 13px; }
.scales .whole { width: 100%; max-width: none; }
.factor { display: grid; grid-template-columns: minmax(0, 3fr) minmax(0, 2fr); gap: var(--gap-2); } .scales .factor :deep(.el-select) { width: 100%; }
.known { margin-top: 2px; color: var(--ink-2); font-size: 13px; }
.adjust { display: flex; gap: var(--gap-2); align-items: center; } .scales .adjust :deep(.el-select) { width: 140px; }
@media (max-width: 900px) { .scales { grid-template-columns: minmax(0, 1fr); } aside { position: static; } }
</style>
