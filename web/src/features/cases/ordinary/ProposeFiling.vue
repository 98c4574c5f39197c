<script setup lang="ts">
import { useTimeoutFn } from '@vueuse/core'
import { computed, ref, shallowRef, toRaw, watch } from 'vue'
import { useRouter } from 'vue-router'
import { call, get, getAll } from '@/api/client'
import { asProblem } from '@/api/problem'
import type { Schemas, StoredFile } from '@/api/served'
import { usePage } from '@/frame/usePage'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import FieldOrigin from '@/ui/FieldOrigin.vue'
import FileUpload from '@/ui/FileUpload.vue'
import FormField from '@/ui/FormField.vue'
import FormPage from '@/ui/FormPage.vue'
import LoadState from '@/ui/LoadState.vue'
import PaperSheet from '@/ui/PaperSheet.vue'
import { recall, remember } from '@/ui/remembered'
import { useLoad } from '@/ui/useLoad'
import { DAY, dayText, plainText, shortText, toMillis } from '@/ui/format'
import CausePicker from '../cause-selection/CausePicker.vue'
import { articleOf, causeBody, pickedOf, pickFault, TYPED, type TierOffer } from '../cause-selection/pick'
import PartyHistory from '../party/PartyHistory.vue'
import FilingOutlook from './FilingOutlook.vue'
import PartyFields from './PartyFields.vue'
import ResponsibleFields from './ResponsibleFields.vue'
import { harms } from './case'
import { noResponsible, partyFaults, partyTyped, personTyped, responsibleFaults } from './party'

/** 提请立案: the party, the cause and the tier, beside what the case file still lacks. The form is prefilled from the clue and the inspection. */
const tabTitle = ref<string>()
const page = usePage(() => tabTitle.value)
const router = useRouter()
// Opened from a clue by its path, or as /cases/new?clue=…
const clue = String(page.route.params.clue ?? page.route.query.clue)
const draftedCause = (draft?: Schemas['CaseDraft']) => draft?.orderedCause ?? draft?.foundCause
const initialModel = (draft?: Schemas['CaseDraft']) => ({
  party: partyTyped(draft?.party), facts: draft?.facts ?? '', actFrom: draft?.actFrom ?? '', actTo: draft?.actTo ?? '',
  cause: pickedOf({ causeCode: draftedCause(draft)?.split('/')[0], causeKey: draftedCause(draft) }),
  responsible: noResponsible(), /** The words of the article for which the persons were ticked. */ tickedFor: '', personsUnknown: false,
  reason: draft?.reason ?? '', anotherAct: '', second: '', ownName: false, harm: 'none' as Schemas['HarmDone'],
  jurisdiction: '', files: [] as StoredFile[],
  conditions: { primaFacie: false, punishable: false, ownJurisdiction: false, withinLimitation: false },
})
const model = ref(initialModel())
type Model = typeof model.value

// Typed input is restored automatically. Nothing is stored before the user types, so that a draft never hides a later record.
const draftKey = `draft.proposal.${clue}`
const savedDraft = recall<{ at: number, model: Model }>(draftKey)
const savedAt = ref(savedDraft?.at)
const formKey = ref(0)
let isTouched = false
const markTouched = () => { isTouched = true }
watch(model, () => {
  if (!isTouched) return
  savedAt.value = Date.now()
  remember(draftKey, { at: savedAt.value, model: toRaw(model.value) })
}, { deep: true })
function discardDraft() {
  isTouched = false
  savedAt.value = undefined
  remember(draftKey, undefined)
}
function resetForm() {
  discardDraft()
  model.value = initialModel(load.data.value)
  tier.value = undefined
  formKey.value++
}

const people = shallowRef<Schemas['ListPeopleRow'][]>([])
const load = useLoad(async () => {
  const draft = await get(`/api/clues/${clue}/case-draft`)
  if (!tabTitle.value) model.value = { ...initialModel(draft), ...savedDraft?.model, reason: savedDraft?.model.reason || draft.reason }
  tabTitle.value = `提请立案 ${draft.clueNumber}`
  if (draft.officers.length < 2) people.value = (await getAll('/api/people')).filter(one => one.certificate)
  return draft
})
// The harm done is asked only for an act long past, because the limitation period depends on it.
const isOldAct = computed(() => load.data.value && model.value.actTo && toMillis(load.data.value.foundOn) - toMillis(model.value.actTo) > 365 * DAY)

// The facts without the clause about the inspecting officers, which does not help to find a cause.
const actText = computed(() => model.value.facts.replace(/[^。]*我局执法人员[^。]*?现场检查时发现，/, ''))

const tier = shallowRef<TierOffer>()
const personsClause = computed(() => (model.value.party.form === 'naturalPerson' ? undefined : tier.value?.persons ?? undefined))
// An individual trader is already personally liable, so the officer decides whether to name any staff.
const mustFinePersons = computed(() => !!personsClause.value && !!tier.value?.personsOrdered && model.value.party.form !== 'individualBusiness')
watch(personsClause, said => {
  const { party, responsible, tickedFor } = model.value
  if (!said || tickedFor || !mustFinePersons.value) return
  model.value.tickedFor = said
  const personName = said.includes('法定代表人') && party.representative
  const position = party.form === 'otherOrganisation' ? '主要负责人' : '法定代表人'
  if (responsible.persons.length === 0) responsible.persons = [personName ? personTyped(personName, position) : personTyped()]
})
const lacksPersons = computed(() => mustFinePersons.value && model.value.responsible.persons.length === 0)
const caseCount = computed(() => (personsClause.value ? model.value.responsible.persons.length + Number(!model.value.responsible.alone) : 1))

const doubles = shallowRef<readonly Schemas['SameAct'][]>([])
const body = computed(() => {
  const now = model.value
  return {
    ...causeBody(now.cause), basisKey: now.cause.tier || null, party: now.party, reason: now.reason, facts: now.facts, actFrom: now.actFrom || null,
    anotherAct: doubles.value.length ? now.anotherAct : null,
    actTo: now.actTo || null, secondOfficerId: now.second || null, ownName: now.ownName, conditions: { ...now.conditions, harm: now.harm },
    jurisdiction: now.jurisdiction || null, evidenceFileIds: now.files.map(file => file.id),
    responsible: personsClause.value ? { ...now.responsible, whyNot: now.personsUnknown ? '' : now.responsible.whyNot } : null,
  }
})
const outlook = useLoad(() => call('POST', `/api/clues/${clue}/case-preview`, body.value), false)
watch(outlook.data, preview => { if (JSON.stringify(preview?.doubles ?? []) !== JSON.stringify(doubles.value)) doubles.value = preview?.doubles ?? [] })
const delayedPreview = useTimeoutFn(() => void outlook.reload(), () => (outlook.data.value ? 500 : 50), { immediate: false })
watch([body, load.data], () => delayedPreview.start(), { deep: true })
const sheetOpen = ref(false)

function tickAll() {
  for (const { key } of conditions.value) model.value.conditions[key] = true
}
const conditions = computed(() => {
  const [{ cause, actTo, ownName }, draft, preview] = [model.value, load.data.value, outlook.data.value]
  return [
    { key: 'primaFacie', word: '有涉嫌违法行为的初步证据', said: preview?.has.length ? `${preview.has.length} 项` : '' },
    { key: 'punishable', word: '依法应当或者可以给予行政处罚', said: cause.code === TYPED ? '自填依据' : articleOf(tier.value?.penalty ?? '') },
    { key: 'ownJurisdiction', word: '属于本机关管辖', said: (ownName ? draft?.branch : draft?.agency)?.shortName ?? '' },
    { key: 'withinLimitation', word: '未超过追责期限', said: actTo ? `${dayText(actTo)}终了` : '' },
  ] as const
})

const fault = (text?: string | false) => (text ? [text] : undefined)
const check = (now: Model) => ({
  ...partyFaults(now.party), facts: fault(!now.facts.trim() && '请填写案情'), actTo: fault(!(now.actFrom && now.actTo) && '请填写起止日期'),
  causeCode: fault(pickFault(now.cause)), ...personsClause.value ? responsibleFaults(now.responsible) : {},
  'responsible.whyNot': fault(lacksPersons.value && !now.personsUnknown && !now.responsible.whyNot.trim() && '条文规定应当处罚责任人员，如不立案，请填写理由'),
  anotherAct: fault(doubles.value.length > 0 && !now.anotherAct.trim() && '如为同一行为，不得再次立案；如为另一行为，请填写理由'),
  secondOfficerId: fault((load.data.value?.officers.length ?? 0) < 2 && !now.second && '请选择另一名承办人'),
  reason: fault(!now.reason.trim() && '请填写立案理由'), conditions: fault(!Object.values(now.conditions).every(Boolean) && '立案须同时具备四项条件，请逐项确认'),
})
/** The server has found that the act lies outside the agency's area. */
const isOutside = ref(false)
async function save() {
  delayedPreview.stop()
  const createdCase = await call('POST', `/api/clues/${clue}/case`, body.value).catch((thrown: unknown) => {
    isOutside.value ||= asProblem(thrown).code === 'outside-area'
    throw thrown
  })
  discardDraft()
  await router.push(`/cases/${createdCase.id}`)
  await page.close()
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data: draft }">
      <header class="head">
        <div>
          <h1>提请立案<template v-if="outlook.data.value?.title">：{{ plainText(outlook.data.value.title) }}</template></h1>
          <p class="hint">
            来源 <RouterLink :to="`/clues/${clue}`">{{ draft.clueNumber }}</RouterLink>（{{ dayText(draft.foundOn) }}发现）·
            承办 {{ draft.officers.map(one => one.name).join('、') || '本人' }} · {{ plainText(draft.place) }}
            <template v-if="savedAt"> · 草稿 {{ shortText(savedAt) }} 已存 <button type="button" class="as-link" @click="resetForm">清空重填</button></template>
          </p>
        </div>
        <p v-if="draft.dueOn" class="due"><span class="hint">{{ dayText(draft.dueOn) }}前决定是否立案</span><DeadlineTag :due="draft.dueOn" /></p>
      </header>
      <div class="filing" @input.capture="markTouched" @change.capture="markTouched" @pointerdown.capture="markTouched">
        <FormPage :key="formKey" v-model="model" name="" :save="save" :check="check" :verb="caseCount > 1 ? `提请立案（${caseCount} 件）` : '提请立案'"
          :next="outlook.data.value?.toUnitHead ? '先送承办机构负责人签署意见，再送局领导审批。' : '送局领导审批。'" @cancel="page.close()">
          <div class="card main">
            <section>
              <h2>当事人</h2>
              <div>
                <FieldOrigin v-if="draft.sources.party" :origin="`取自${draft.sources.party}，请核对。`" />
                <PartyHistory :history="draft.party.history" />
                <PartyFields v-model="model.party" :on-site="draft.onSite" />
                <p v-if="model.party.form && outlook.data.value" class="hint">听证门槛：{{ outlook.data.value.hearing }}</p>
              </div>
            </section>
            <section>
              <h2>案情</h2>
              <div>
                <FieldOrigin v-if="draft.sources.facts && model.facts === draft.facts" :origin="`案情和日期取自${draft.sources.facts}。`" />
                <FormField v-slot="{ id }" class="bare" field="facts" label="案情">
                  <el-input :id="id" v-model="model.facts" type="textarea" :autosize="{ minRows: 2, maxRows: 10 }"
                    placeholder="必填。请填写已核实的时间、地点和行为，请勿照抄举报或网格员上报的内容。" />
                </FormField>
                <div class="line">
                  <FormField v-slot="{ id }" field="actTo" label="违法行为起止">
                    <span class="days">
                      <el-date-picker :id="id" v-model="model.actFrom" value-format="YYYY-MM-DD" aria-label="起始日" /> 至
                      <el-date-picker v-model="model.actTo" value-format="YYYY-MM-DD" aria-label="终了日" />
                    </span>
                  </FormField>
                  <FormField v-if="isOldAct" v-slot="{ id }" class="harm" field="harm" label="危害后果（决定追责期限）">
                    <el-select :id="id" v-model="model.harm"><el-option v-for="(word, key) in harms" :key="key" :value="key" :label="word" /></el-select>
                  </FormField>
                </div>
                <p v-for="(said, at) in draft.saidOfDays" :key="at" class="hint">确定起始日请参考询问笔录，{{ plainText(said) }}</p>
              </div>
            </section>
            <section>
              <h2>案由和档次</h2>
              <div>
                <FieldOrigin v-if="draft.sources.cause && model.cause.row === draftedCause(draft)" :origin="`取自${draft.sources.cause}。`" />
                <FormField v-slot="{ id }" class="bare" field="causeCode" label="案由（违法行为）">
                  <CausePicker :id="id" v-model="model.cause" :facts="actText" :act-day="model.actTo || draft.actTo" :element="draft.element"
                    :suggested="draft.suggestedCauses" :exceedance="draft.exceedance" :form="model.party.form" with-tiers @tier="tier = $event" />
                </FormField>
                <p v-if="outlook.data.value?.law" class="near caution small-text" role="status">{{ outlook.data.value.law }}</p>
              </div>
            </section>
            <section v-if="doubles.length">
              <h2>可能重复</h2>
              <div>
                <p v-for="(one, at) in doubles" :key="at" class="near caution small-text" role="alert">
                  {{ plainText(one.said) }} <RouterLink v-if="one.path" :to="one.path">打开 ›</RouterLink>
                </p>
                <FormField v-slot="{ id }" field="anotherAct" label="不是同一违法行为的理由" required
                  hint="同一违法行为不得给予两次以上罚款（行政处罚法第二十九条）。请说明地点、设施或时段的区别，内容将写入立案审批表。">
                  <el-input :id="id" v-model="model.anotherAct" type="textarea" :rows="2" maxlength="500" />
                </FormField>
              </div>
            </section>
            <section v-if="personsClause">
              <h2>责任人</h2>
              <div>
                <ResponsibleFields v-model="model.responsible" :said="personsClause" :ordered="mustFinePersons && !model.personsUnknown"
                  :representative="model.party.form === 'individualBusiness' ? '' : model.party.representative" />
                <el-checkbox v-if="lacksPersons" v-model="model.personsUnknown">责任人员尚未查清，调查中再立案</el-checkbox>
              </div>
            </section>
            <section>
              <h2>办理</h2>
              <div>
                <FormField v-slot="{ id }" field="reason" label="立案理由" required hint="已按案卷起草，可修改。">
                  <el-input :id="id" v-model="model.reason" type="textarea" :autosize="{ minRows: 2, maxRows: 6 }" />
                </FormField>
                <FormField v-if="!draft.inspectionId" v-slot="{ id }" field="evidenceFileIds" label="初步证据材料" hint="线索无检查笔录、监测数据或附件时须上传。">
                  <FileUpload :id="id" v-model="model.files" />
                </FormField>
                <FormField v-if="isOutside || model.jurisdiction" v-slot="{ id }" field="jurisdiction" label="本机关管辖的依据" required
                  hint="填写指定管辖的文号，或另有规定的条款；本案须经法制审核。">
                  <el-input :id="id" v-model="model.jurisdiction" maxlength="200" />
                </FormField>
                <FormField v-if="draft.officers.length < 2" v-slot="{ id }" field="secondOfficerId" label="另一名承办人" required>
                  <el-select :id="id" v-model="model.second" filterable placeholder="持证执法人员">
                    <el-option v-for="one in people" :key="one.id" :value="one.id" :label="`${one.name}（${one.organisation}）`" />
                  </el-select>
                </FormField>
                <FormField v-if="draft.branch" field="ownName" label="办案机关" hint="文书以该机关名义作出。派出机构可以自己的名义处罚（生态环境法典第五十三条）。">
                  <el-radio-group v-model="model.ownName" aria-label="办案机关">
                    <el-radio-button :value="false">{{ draft.agency?.name ?? '未登记' }}</el-radio-button>
                    <el-radio-button :value="true">{{ draft.branch.shortName }}</el-radio-button>
                  </el-radio-group>
                </FormField>
                <p v-else class="hint">办案机关：{{ draft.agency?.name ?? '未登记' }}</p>
              </div>
            </section>
          </div>
          <aside class="card side">
            <FormField class="conditions" field="conditions" label="立案的四项条件" hint="生态环境行政处罚办法第十九条">
              <p v-for="{ key, word, said } in conditions" :key="key">
                <el-checkbox v-model="model.conditions[key]">{{ word }}</el-checkbox><small>{{ said }}</small>
              </p>
              <el-button v-if="conditions.some(({ key }) => !model.conditions[key])" size="small" @click="tickAll">已逐项核对，均符合</el-button>
              <div v-if="outlook.data.value?.lapsed" class="bad" role="alert">{{ outlook.data.value.lapsed }}</div>
              <div v-if="outlook.problem.value" class="bad" role="alert">{{ outlook.problem.value.title }}</div>
            </FormField>
            <template v-if="outlook.data.value">
              <FilingOutlook :outlook="outlook.data.value" />
              <button type="button" class="as-link sheet" @click="sheetOpen = true">查看审批表 ›</button>
            </template>
          </aside>
        </FormPage>
      </div>
      <el-drawer v-model="sheetOpen" title="立案审批表（预览）" size="min(860px, 96vw)" append-to-body>
        <PaperSheet v-if="outlook.data.value" v-bind="outlook.data.value.sheet" number="（文号待编）" />
      </el-drawer>
    </template>
  </LoadState>
</template>

<style scoped>
.head { display: flex; align-items: flex-end; justify-content: space-between; gap: var(--gap-4); margin-bottom: var(--gap-3); }
h1 { line-height: 1.35; overflow-wrap: anywhere; }
.due { display: flex; flex: none; flex-direction: column; align-items: flex-end; } .due :deep(.due-clock) { font-size: 18px; font-weight: 600; }
.filing > :deep(.form-page) {
  display: grid; grid-template-columns: minmax(0, 1fr) 340px; grid-template-rows: auto minmax(0, 1fr) auto; gap: 0 var(--gap-3); max-width: none;
}
.filing :deep(.faults) { grid-area: 1 / 1 / auto / -1; margin-bottom: var(--gap-3); }
/* Each column scrolls by itself, so that the conditions and the button are in sight on a small screen. */
@media (min-width: 1101px) {
  .filing > :deep(.form-page) { height: max(420px, calc(100vh - 184px)); }
  .main, .side { min-height: 0; overflow-y: auto; }
}
.main { grid-area: 2 / 1 / span 2; padding: 0; } .side { grid-area: 2 / 2; padding: 0; }
.filing :deep(.end) {
  position: sticky; bottom: 0; grid-area: 3 / 2; padding: var(--gap-3) var(--gap-4); background: var(--surface);
  border: 1px solid var(--line); border-radius: 0 0 var(--radius) var(--radius);
}
.filing :deep(.end .el-button--primary) { flex: 1; } .filing :deep(.end .hint) { order: -1; flex-basis: 100%; font-size: 12px; }
.side { border-bottom: 0; border-radius: var(--radius) var(--radius) 0 0; }
.main > section { display: grid; grid-template-columns: 76px minmax(0, 1fr); gap: var(--gap-2); padding: var(--gap-3) var(--gap-4); }
.main > section + section { border-top: 1px solid var(--line); } .main h2 { font-size: 14px; }
.main > section > div { display: flex; flex-direction: column; gap: var(--gap-2); } .main .hint { font-size: 12px; }
.main :deep(.party) { grid-template-columns: repeat(auto-fill, minmax(210px, 1fr)); gap: var(--gap-2) var(--gap-3); }
.main :deep(.person) { grid-template-columns: repeat(auto-fit, minmax(160px, 1fr)); }
.bare > :deep(label) { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); } .bare { position: relative; }
.line, .days { display: flex; flex-wrap: wrap; gap: var(--gap-2); align-items: center; } .harm { flex: 1; min-width: 220px; }
.days :deep(.el-date-editor) { width: 150px; }
.bad { color: var(--overdue-text); font-size: 13px; }
.conditions { gap: 0; padding: var(--gap-3) var(--gap-4) var(--gap-2); }
.conditions p:not(.hint):not(.fault) { display: flex; flex-wrap: wrap; align-items: center; justify-content: space-between; }
.conditions .el-checkbox { height: 26px; margin-right: 0; } .conditions :deep(.el-checkbox__label) { font-size: 13px; }
.conditions small { margin-left: auto; color: var(--ink-2); font-size: 12px; }
.sheet { margin: 0 var(--gap-4) var(--gap-3); font-size: 13px; }
@media (max-width: 1100px) {
  .filing > :deep(.form-page) { display: flex; gap: var(--gap-3); } .main > section { grid-template-columns: minmax(0, 1fr); }
}
</style>
