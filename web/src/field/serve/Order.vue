<script setup lang="ts">
import { computed, onMounted, ref, watch } from 'vue'
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import { formProposed } from '@/features/cases/ordinary/party'
import { dateText, paperDate } from '@/ui/format'
import { now } from '../link/clock'
import type { Notebook } from '../notebook/notebook'
import { listed, mediumWords } from '../notebook/notes'
import { withoutCard, type Sheet } from '../notebook/sheet'
import { linked } from '../site/trips'
import { sketchItem } from '../sketch/shapes'
import Icon from '../ui/Icon.vue'
import { Hindrance, useBusy } from '../ui/feedback'
import Screen from '../ui/Screen.vue'
import { newId } from '../vault/seal'
import { shelved } from '../vault/shelved'
import { store } from '../vault/store'
import { isServed, markUnserved } from './carried'
import type { MadeOrder } from './delivery'
import { demandOf, doubtsOf, issuerOf, lackOf, orderOf, type Draft, type Visited } from './order'
import OrderForm from './OrderForm.vue'
import Serve from './Serve.vue'
import ServedState from './ServedState.vue'
import type { Serving } from './signing'
import { wording } from './wording'

/** 当场责令改正, from the sealed record: fill in, read and print, serve. */
const { book } = defineProps<{ book: Notebook }>()
const { busy, run } = useBusy()
const [back, { job, recordTitle }] = [`/visits/${book.id}/done`, book.setting]
const content = book.visit.sheet ? (JSON.parse(book.visit.sheet) as Sheet).content : book.visit.content
const isHeadPresent = content.siteContact === (content.partyForm === 'naturalPerson' ? content.partyName : content.legalRepresentative)
// `before` counts the orders of this visit that were served earlier, and `given` is the number that the server gave for this one.
// `onForm` is the server's answer about the bureau's template; it is missing if the order was made offline.
interface Stored { draft: Draft, made?: MadeOrder, onForm?: Schemas['FormPreview'], handing?: boolean, before?: number, given?: string }
const storedOrder = shelved<Stored>(`order ${book.id}`, {
  draft: {
    form: content.partyForm ?? formProposed({ creditCode: content.creditCode, name: content.partyName }) ?? null, name: content.partyName,
      creditCode: content.creditCode,
    representative: content.legalRepresentative, idNumber: content.partyIdentity || (isHeadPresent ? content.siteContactIdentity : ''),
      address: content.partyAddress,
    acts: [], demand: demandOf(content.measures), mendBy: '', number: '',
  },
})
const [state, loaded] = [storedOrder.now, ref(false)]
onMounted(async () => { await Promise.all([storedOrder.change(), wording.change()]); loaded.value = true })

const law = computed(() => wording.now.value?.content)
const issuer = computed(() => law.value && issuerOf(law.value, job.agency))
const blockReason = computed(() => !book.visit.closedAt || !book.visit.sheet || !content.found ? '笔录记有违法行为且已封存后，方可责令改正。'
  : withoutCard(book).length > 0 ? '两名执法人员均须持有效执法证，方可责令改正。'
    : issuer.value ? '' : '责令改正的条文和机关信息尚未下载。请联网后在任务页点击“更新”。')
const isOrderServed = computed(() => !!state.value.made && isServed(state.value.made.id))
watch(isOrderServed, () => { if (isOrderServed.value) void markUnserved(book.id, false) })

const paper = computed((): Serving | undefined => {
  const [{ made, draft, onForm }, agency] = [state.value, issuer.value?.name ?? job.agency]
  if (!made) return undefined
  const lines = [...made.lines, ...[agency, paperDate(made.madeAt)].map(text => ({ kind: 'sign', text }))]
    .map(line => ({ ...line, fields: null, fileId: null, cells: null }))
  const head = draft.form === 'naturalPerson' ? draft.name : draft.representative
  return {
    about: made.id, sheet: onForm?.sheet ?? { agency, title: '责令改正违法行为决定书', number: made.number, lines, head: null, margins: null },
    matter: made.cause, party: made.partyName,
    form: draft.form, signer: head === content.siteContact ? head : '', place: content.place, colleague: book.colleague.name,
  }
})

function describeVisit(): Visited {
  const kinds = listed(book.visit).filter(one => one.fileId !== book.visit.colleague?.fileId)
    .map(one => one.itemId === sketchItem ? one.subject : mediumWords[one.medium])
  const annexes = [...new Set(kinds)].map(kind => `${kind}${kinds.filter(one => one === kind).length}份`).join('、')
  return {
    notebookId: book.id, agency: job.agency, crew: [job.crew.find(one => one !== book.colleague)!, book.colleague], startedAt: book.visit.startedAt,
    place: content.place,
    evidence: [
      `《${recordTitle}》，证明上述事实`,
      ...annexes ? [`该笔录所列的${annexes}${book.visit.colleague?.fileId ? '（不含亮证照片）' : ''}，证明检查时的现场情况`] : [],
      ...content.interviews.map(talk => `对${talk.person}的询问记录，证明其陈述的情况`),
    ],
  }
}

const changeDraft = (to: (was: Draft) => Partial<Draft>) =>
  storedOrder.change(({ draft, before, given }) => ({ draft: { ...draft, ...to(draft) }, before, given }))

/** The server's answer; undefined if it does not come soon. */
async function askServer<T>(request: () => Promise<T>) {
  if (!linked()) return undefined
  return Promise.race([request().catch(() => undefined), new Promise<undefined>(late => setTimeout(() => late(undefined), 8000))])
}

/** Fetches the next number in the bureau's series; empty without an answer. */
const fetchNumber = async () =>
  (await askServer(() => call('POST', '/api/field/order-number', { notebookId: book.id, served: state.value.before ?? 0 })))?.number ?? ''

const makeOrder = () => run(async () => {
  (document.activeElement as HTMLElement | null)?.blur()
  await storedOrder.change()
  const { draft } = state.value
  const lack = lackOf(draft, law.value!, dateText(now()))
  if (lack) throw new Hindrance(lack)
  if (!doubtsOf(draft).every(doubt => confirm(doubt))) throw new Hindrance('未生成决定书，请修改后再试。')
  const given = state.value.given || (draft.number ? '' : await fetchNumber())
  const made = orderOf(newId(), { ...draft, number: draft.number || given }, describeVisit(), law.value!, now())
  const { notebookId, number, madeAt, lines } = made
  const onForm = await askServer(() => call('POST', '/api/field/order-form', { notebookId, number, madeAt, lines }))
  await storedOrder.change(({ before }) => ({ draft, before, given, onForm, made: onForm?.form ? { ...made, form: onForm.form } : made }))
  await markUnserved(book.id, true)
  scrollTo(0, 0)
})

const setHanding = (handing: boolean) => run(async () => {
  const { mendBy, madeAt } = state.value.made!
  if (handing && mendBy !== dateText(madeAt) && mendBy < dateText(now())) throw new Hindrance('该决定书的改正期限已过。请点击“修改”，重新生成并打印。')
  await storedOrder.change(was => ({ ...was, handing }))
  scrollTo(0, 0)
})

const rewrite = () => run(async () => {
  if (isOrderServed.value && !confirm('已送达的决定书仍然有效，须请局领导在电脑上撤销。是否另行制作？')) return
  await store.shelf.delete(`signing ${state.value.made!.id}`)
  await storedOrder.change(({ draft, before = 0, given }) => isOrderServed.value ? { draft: { ...draft, number: '' }, before: before + 1 }
    : { draft, before, given })
  await markUnserved(book.id, false)
})
const print = () => window.print()
</script>

<template>
  <Serve v-if="paper && state.handing && !isOrderServed" :paper="paper" :order="state.made" :back="back">
    <template #beside><button type="button" class="plain" @click="setHanding(false)">打印或修改</button></template>
  </Serve>
  <Screen v-else-if="paper" title="责令改正决定书" :back="back" white>
    <template #aside><button type="button" class="plain" @click="rewrite">{{ isOrderServed ? '另作一份' : '修改' }}</button></template>
    <div class="pad unprinted">
      <ServedState v-if="isOrderServed" :about="paper.about" />
      <p v-else class="note">当事人须收到盖有本局印章的纸质件：可打印，或照此填写随带的文书。如无法当场交付，回局盖章后再从此处送达。</p>
      <p v-if="state.onForm?.misfit" class="note">本文书按内置版式排印，因为本局的表式不适用：{{ state.onForm.misfit }}</p>
    </div>
    <article>
      <h2 v-if="paper.sheet.head" class="written">{{ paper.sheet.head.filter(line => !line.includes(paper!.sheet.number!)).join('\n') }}</h2>
      <h2 v-else>{{ paper.sheet.agency }}<br>{{ paper.sheet.title }}</h2>
      <p class="number">{{ paper.sheet.head?.find(line => line.includes(paper!.sheet.number!)) ?? paper.sheet.number }}</p>
      <template v-for="(line, at) in paper.sheet.lines" :key="at">
        <p v-for="field in line.fields ?? []" :key="field.label" class="written">{{ field.label }}：{{ field.value }}</p>
        <p v-if="line.text" class="written" :class="line.kind">{{ line.text }}</p>
      </template>
    </article>
    <template #actions>
      <button type="button" class="button" @click="print"><Icon name="print" />打印</button>
      <RouterLink v-if="isOrderServed" :to="back" class="button filled">完成</RouterLink>
      <button v-else type="button" class="button filled" :disabled="busy" @click="setHanding(true)">交给对方签收<Icon name="onward" /></button>
    </template>
  </Screen>
  <Screen v-else-if="loaded" title="当场责令改正" :back="back">
    <div v-if="blockReason || !law" class="pad"><p class="note">{{ blockReason }}</p></div>
    <OrderForm v-else :book="book" :facts="content.violation" :draft="state.draft" :wording="law" :change="changeDraft" />
    <template v-if="!blockReason" #actions><button type="button" class="button filled" :disabled="busy" @click="makeOrder">生成决定书<Icon
      name="onward" /></button></template>
  </Screen>
</template>

<style scoped>
article { padding: 0 16px 16px; font-family: FangSong, "Noto Serif CJK SC", serif; line-height: 1.75; }
h2, .number { margin-bottom: 8px; text-align: center; }
.text, .heading { text-indent: 2em; }
.heading { font-weight: 700; break-after: avoid; }
.sign { padding-right: 2em; text-align: right; break-before: avoid; }
.text + .sign { margin-top: 3em; }
@media print { article { padding: 0; font-size: 13pt; } }
@page { size: A4; margin: 20mm 18mm; @bottom-center { content: "第 " counter(page) " 页，共 " counter(pages) " 页"; } }
</style>
