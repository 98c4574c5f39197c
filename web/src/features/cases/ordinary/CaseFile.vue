<script setup lang="ts">
import { computed, nextTick, provide, ref, shallowRef, watch, type Component } from 'vue'
import { useRouter } from 'vue-router'
import { get, post } from '@/api/client'
import UnfitInRecords from '@/features/matters/inspections/UnfitInRecords.vue'
import ImportedNote from '@/features/matters/imported-history/ImportedNote.vue'
import MeasurementTable from '@/features/monitoring/measurements/MeasurementTable.vue'
import { usePage } from '@/frame/usePage'
import type { FormOptions } from '@/ui/formOptions'
import RequestForm from '@/ui/RequestForm.vue'
import LoadState from '@/ui/LoadState.vue'
import HistoryList from '@/ui/HistoryList.vue'
import ReturnedNotes from '@/ui/ReturnedNotes.vue'
import { perform } from '@/ui/feedback'
import { useLive, useLiveFor } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText, shortText } from '@/ui/format'
import { optionsOf } from '@/ui/tone'
import BasisDrawer from './BasisDrawer.vue'
import CaseFacts from './CaseFacts.vue'
import CaseHead from './CaseHead.vue'
import CaseMaterials from './CaseMaterials.vue'
import CaseProblems from './CaseProblems.vue'
import CaseReport from './CaseReport.vue'
import CaseStages from './CaseStages.vue'
import ClockTable from './ClockTable.vue'
import EvidenceTable from './EvidenceTable.vue'
import NextSteps from './NextSteps.vue'
import OfferSourceFile from './OfferSourceFile.vue'
import PaperTable from './PaperTable.vue'
import PrintForService from './PrintForService.vue'
import ProcedureBar from './ProcedureBar.vue'
import TrackList from './TrackList.vue'
import ViolationList from './ViolationList.vue'
import VisitList from './VisitList.vue'
import { askingOf } from './asking'
import { cards, leads, ownForms, showPart } from './beside'
import { closedElsewhere, type CaseFileView } from './case'
import { offersOf, stepsOf, withoutForm, type Offer } from './next'
import { paperAsking } from './paperAsking'
import { forgetEdits } from './reportDraft'

/** The page of a case: the known facts, the report, the next step and what later steps require, with the full file below. */
const tabTitle = ref<string>()
const page = usePage(() => tabTitle.value)
const router = useRouter()
const id = page.param('id')
const load = useLoad(() => get(`/api/cases/${id}`))
watch(load.data, () => { tabTitle.value = load.data.value ? load.data.value.case.number || load.data.value.case.title : undefined })
const choices = useLoad(() => get(`/api/cases/${id}/choices`))
useLiveFor(load, 'cases', () => void reload())
useLive('stamp-requests', () => { if (load.data.value?.papers.some(paper => paper.portalWarning)) void load.reload() })

const open = ref(false)
const title = ref('')
const formOptions = shallowRef<FormOptions>()
/** The form of a neighbouring feature. */
const ownForm = shallowRef<Component>()
const isOwnFormOpen = ref(false)
const violation = ref<number>()
/** The title of the action that the user has just completed. */
const doneTitle = ref<string>()
const currentOffer = shallowRef<Offer>()

async function reload() {
  await Promise.all([load.reload(), choices.reload()])
}
async function onActionDone() {
  doneTitle.value = title.value
  const { act } = currentOffer.value!
  if (act === 'submitReport') forgetEdits(load.data.value!)
  const [, path] = await Promise.all([reload(), leads.get(act)?.(id)])
  if (path) await router.push(path)
}

// Removes duplicates: an action that changes both the case and a sub-procedure appears in both histories.
const steps = computed(() => [...new Map(load.data.value?.steps.map(step => [`${step.at} ${step.title}`, step])).values()])
const entries = computed(() =>
  steps.value.map((step, at) => ({
    id: `${at}`,
    at: step.at,
    title: step.title,
    who: [step.personName, step.post].filter(Boolean).join(' '),
    reason: step.reason,
    path: step.objectType === 'clue' ? `/clues/${load.data.value?.case.clueId}`
      : step.objectType === 'inspection' ? `/inspections/${load.data.value?.case.inspectionId}` : null,
  })),
)

// After an action the page briefly shows the old version. A click waits for the new version, so that its form does not start from old data.
const isReloading = computed(() => load.loading.value || choices.loading.value)
let pendingOffer: Offer | undefined
watch(isReloading, () => { if (pendingOffer) startAction(pendingOffer) }, { flush: 'post' })

function startAction(offer: Offer) {
  const file = load.data.value
  pendingOffer = isReloading.value ? offer : undefined
  if (pendingOffer || !file || !choices.data.value) return
  doneTitle.value = undefined
  title.value = offer.word
  currentOffer.value = offer
  violation.value = offer.violation
  const form = offer.act === 'chooseBasis' ? BasisDrawer : ownForms.get(offer.act)
  if (form) [ownForm.value, isOwnFormOpen.value] = [form, true]
  else if (withoutForm[offer.act]) void send(askingOf(offer, file, choices.data.value)!.path, { ...withoutForm[offer.act], version: file.case.version })
  else {
    formOptions.value = offer.paper ? paperAsking(offer, `/api/cases/${id}`, offer.paper, file.papers) : askingOf(offer, file, choices.data.value)
    open.value = true
  }
}

let isSending = false
async function send(path: string, body: Record<string, unknown>) {
  if (isSending) return
  isSending = true
  await (await perform(() => post(path, body).then(() => true)) ? onActionDone() : reload())
  isSending = false
}

/** The file in full, one part at a time; all of them in print. */
const parts = { papers: '文书', evidence: '证据', clocks: '期限', stages: '办理情况', facts: '案情', steps: '办理记录' }
const part = ref('papers')
async function goTo(anchor?: string) {
  const name = anchor?.replace('case-', '')
  if (name && name in parts) part.value = name
  await nextTick()
  document.querySelector(!name ? 'article.case' : name in parts ? '#case-parts' : `#${anchor}`)?.scrollIntoView({ behavior: 'smooth' })
}
provide(showPart, anchor => void goTo(anchor))
watch([() => page.route.hash, () => !!load.data.value], ([hash, loaded]) => { if (loaded && /^#case-[a-z]+$/.test(hash)) void goTo(hash.slice(1)) })
// A refusal links here when the party's details are incomplete, and the workbench links here to open the next step's form. A link never performs a step by
// itself.
watch([() => page.route.hash, () => !!load.data.value && !!choices.data.value], ([hash, loaded]) => {
  if (loaded && hash === '#next-step') void openNextStep()
  if (!loaded || hash !== '#correct-party') return
  const offer = offersOf(load.data.value!).find(one => one.act === 'correctParty' && !one.blocked)
  void router.replace({ hash: offer ? '' : '#case-facts' })
  if (offer) startAction(offer)
})
async function openNextStep() {
  await router.replace({ hash: '' })
  const { first } = stepsOf(load.data.value!)
  if (first && !withoutForm[first.act]) startAction(first)
}
const recordsOf = (file: CaseFileView) => file.evidence.filter(one => one.evidence.origin === 'inspection').map(one => one.evidence.originId)
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data: file }">
      <article v-if="closedElsewhere(file)" class="case in-column">
        <CaseHead :file="file" @done="reload()" />
        <ImportedNote :id="id" :on="file.importedOn!" whole @done="reload()" />
        <p class="hint">本案的文书和证据不在系统中，不制作档案包，请按原案卷归档。</p>
        <section class="card"><h2 class="gap-below">办理记录</h2><HistoryList :entries="entries" /></section>
      </article>
      <article v-else class="case in-column">
        <CaseHead :file="file" @done="reload()" />
        <ImportedNote v-if="file.importedOn" :id="id" :key="file.case.version" :on="file.importedOn" @done="reload()" />
        <ProcedureBar :file="file" />
        <UnfitInRecords :ids="recordsOf(file)" named />
        <ReturnedNotes :matter="id" entered />
        <CaseProblems :file="file" />
        <div class="grid">
          <div class="steps">
            <NextSteps :file="file" :choices="choices.data.value" :done="doneTitle" @take="startAction" />
            <section class="card" aria-label="最近办理">
              <h2 class="gap-below">最近办理</h2>
              <p v-for="entry in entries.slice(0, 5)" :key="entry.id" class="hint">{{ shortText(entry.at) }} {{ plainText(entry.title) }}</p>
            </section>
          </div>
          <CaseMaterials :file="file" @take="startAction"><OfferSourceFile :file="file" @done="reload()" /></CaseMaterials>
          <CaseReport :file="file" @take="startAction" />
        </div>
        <ViolationList :file="file" @take="startAction" />
        <VisitList :visits="file.visits" />
        <TrackList :file="file" @take="next => startAction({ ...next, key: next.act })" />
        <component :is="card" v-for="{ card, order } in cards" :key="order" :file="file" @done="reload()" />
        <section id="case-parts" class="card" aria-label="案卷">
          <el-radio-group v-model="part" class="no-print" aria-label="案卷的部分" type="button" :options="optionsOf(parts)" />
          <div v-for="(word, key) in parts" :key="key" class="part gap-above" :class="{ shown: key === part }">
            <h2 class="gap-below">{{ word }}</h2>
            <PaperTable v-if="key === 'papers'" :papers="file.papers" @act="(next, paper) => startAction({ ...next, key: next.act, paper })" />
            <template v-else-if="key === 'evidence'">
              <EvidenceTable :evidence="file.evidence" :samplings="file.samplings"
                @act="(next, evidence) => startAction(offersOf(file).find(one => one.evidenceId === evidence && one.act === next.act)!)" />
              <template v-if="file.evidence.some(one => one.evidence.origin === 'sample')">
                <MeasurementTable v-for="record in recordsOf(file)" :key="record" :inspection-id="record" />
              </template>
            </template>
            <ClockTable v-else-if="key === 'clocks'" :clocks="file.clocks" />
            <CaseStages v-else-if="key === 'stages'" :file="file" />
            <CaseFacts v-else-if="key === 'facts'" :file="file" />
            <template v-else>
              <p class="no-print gap-below"><RouterLink :to="`/cases/${id}/dossier`">与存证日志核对 ›</RouterLink></p>
              <HistoryList :entries="entries" />
            </template>
          </div>
        </section>
      </article>
      <component :is="ownForm" v-if="ownForm" v-model:open="isOwnFormOpen" v-bind="violation ? { violation } : {}" :file="file" @done="onActionDone()" />
      <RequestForm v-if="formOptions" v-model:open="open" v-bind="formOptions" :title="title" :extra-body="{ version: file.case.version }" tells
        @done="onActionDone()" @stale="reload()">
        <template #above><PrintForService :offer="currentOffer" /></template>
      </RequestForm>
    </template>
  </LoadState>
</template>

<style scoped>
.grid { display: grid; grid-template-columns: minmax(280px, 3fr) minmax(0, 5fr) minmax(280px, 3fr); gap: var(--gap-3); }
.steps { order: 1; display: flex; flex-direction: column; gap: var(--gap-3); min-width: 0; }
@media screen { .part:not(.shown), .part > h2 { display: none; } }
[id^=case-] { scroll-margin-top: var(--gap-3); }
@media (max-width: 1180px) { .grid { grid-template-columns: repeat(2, minmax(0, 1fr)); } .steps { order: 0; } .grid > :last-child { grid-column: 1 / -1; } }
@media (max-width: 800px) { .grid { grid-template-columns: minmax(0, 1fr); } }
</style>
