<script setup lang="ts" generic="const P extends string">
import { computed, ref, shallowRef, watch } from 'vue'
import { useRouter } from 'vue-router'
import { file, pathOf, take } from '@/api/client'
import { asProblem } from '@/api/problem'
import type { Files, EntityDetails, EntityOf } from '@/api/served'
import type { Topic } from '@/api/words'
import { useSession } from '@/frame/session'
import { usePage } from '@/frame/usePage'
import ActionDialog from './ActionDialog.vue'
import RequestForm from './RequestForm.vue'
import { fieldsOf, isTicked, type FormOptions, type FormValues, type FieldOverrides } from './formOptions'
import DetailPage, { type FileSection } from './DetailPage.vue'
import FactList, { type Fact } from './FactList.vue'
import FormField from './FormField.vue'
import LoadState from './LoadState.vue'
import { actionButtons, type PageAction, type NextAction } from './nextActions'
import PaperLinks from './PaperLinks.vue'
import PaperPreview from './PaperPreview.vue'
import { perform } from './feedback'
import TickRecord from './TickRecord.vue'
import { historyOf } from './history'
import type { StateWord } from './tone'
import { useLive } from './useLive'
import { useLoad } from './useLoad'
import { rankActions } from './progress'
import type { Instant } from './format'

type Thing = EntityOf<P>

/** The detail page of an entity with a state machine: its fields, papers and history, and its next actions. An action that needs no more than a reason is
 * filled in and sent here. */
const props = defineProps<{
  /** Address of the entity, e.g. `/api/quality-checks/${id}`. */
  path: P & Files<P>
  title: (thing: Thing) => string
  subtitle?: (thing: Thing) => string
  state: (thing: Thing) => StateWord
  /** Its deadline, where that is not the deadline of the awaited step. The server says whether it is running. */
  due?: (thing: Thing) => Instant | null | undefined
  /** The deadline of an open step that the entity's list does not show, such as an appeal. It replaces `due`. */
  otherDue?: (thing: Thing) => Instant | null | undefined
  /** Label and text of each fact; what is not known is left out. */
  facts: (thing: Thing) => readonly Fact[]
  /** Further sections, each with a slot `section-<key>`. */
  sections?: (thing: Thing) => readonly FileSection[]
  /** The live topic that makes the page reload. */
  topic?: Topic
  /** The initial values in the form of an action. */
  initial?: (thing: Thing, act: string) => FormValues
  /** Fits the form of an action to the user who fills it in. */
  overrides?: (act: string) => FieldOverrides
  /** Everything else that the page knows of the form of an action. It takes precedence over `initial` and `overrides`. */
  form?: (thing: Thing, act: string) => Partial<FormOptions & { title: string, verb: string, success: string }> | undefined
  /** The page shows the papers itself. */
  ownPapers?: boolean | ((thing: Thing) => boolean)
  /** Actions that the page offers itself, next to the content they concern. */
  beside?: readonly string[]
  /** Actions whose form the page has itself, although the server describes one. */
  ownForms?: readonly string[]
  /** How the buttons look, by act. */
  looks?: Record<string, Partial<PageAction>>
}>()
/** An action whose form the server does not describe: the page shows its own. */
const emit = defineEmits<{ act: [key: string, file: EntityDetails<Thing>] }>()
defineSlots<{
  default?: (props: { thing: Thing, reload: () => Promise<void> }) => unknown
  /** Long texts, between facts and papers. */
  texts?: (props: { thing: Thing }) => unknown
  [section: `section-${string}`]: (props: { thing: Thing, reload: () => Promise<void> }) => unknown
}>()

const showsTicks = isTicked(props.path) && useSession().may('readCases')
const load = useLoad(() => file<Thing>(props.path))
const { route } = usePage(() => load.data.value && props.title(load.data.value.thing))
if (props.topic) useLive(props.topic, () => void load.reload())

const action = shallowRef<NextAction>()
const isConfirming = ref(false)
/** The entity's version when the form was opened, so that another user's later changes are not overwritten unnoticed. */
const seenVersion = ref(0)
const isFormOpen = ref(false)
const actionPath = computed(() => pathOf(props.path, action.value?.act ?? ''))
const model = ref({ reason: '' })
const acts = computed(() => actionButtons(load.data.value?.next.filter(one => !props.beside?.includes(one.act)), props.looks))
const needsReason = computed(() => action.value?.asks === 'reason')

/** The action without a form that is being sent: the second half of a double click sends nothing. */
let sendingKey = ''

async function startAction(key: string) {
  const data = load.data.value
  const next = data?.next.find(one => one.act === key)
  if (!data || !next) return
  seenVersion.value = data.version
  if (next.asks === 'form' && !props.ownForms?.includes(key) && fieldsOf(pathOf(props.path, key))) [action.value, isFormOpen.value] = [next, true]
  else if (next.asks === 'form') emit('act', key, data)
  else if (next.asks === 'reason' || next.previewPath) [action.value, model.value, isConfirming.value] = [next, { reason: '' }, true]
  else if (sendingKey !== key) {
    sendingKey = key
    await perform(() => take(props.path, key, data.version), `已${next.word}`)
    await load.reload()
    sendingKey = ''
  }
}
// The workbench links here to open the form of the usual next step. A link never performs a step by itself.
const router = useRouter()
watch([() => route.hash, () => load.loading.value], async ([hash, isLoading]) => {
  if (hash !== '#next-step' || isLoading) return
  await router.replace({ hash: '' })
  const [first] = rankActions(acts.value, load.data.value?.progress.turns)
  const next = load.data.value?.next.find(one => one.asks === 'form' && !one.blocked && one.act === first?.key && first.primary)
  if (next) await startAction(next.act)
})
async function refresh() {
  await load.reload()
  seenVersion.value = load.data.value?.version ?? seenVersion.value
}
async function save() {
  try { return await take(props.path, action.value!.act, seenVersion.value, needsReason.value ? model.value.reason : undefined) }
  catch (thrown) {
    if (asProblem(thrown).status === 409) await refresh()
    throw thrown
  }
}
defineExpose({ reload: load.reload })
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <DetailPage :title="title(data.thing)" :subtitle="subtitle?.(data.thing)" :state="state(data.thing)"
        :due="otherDue?.(data.thing) ?? (data.running ? due?.(data.thing) : undefined) ?? undefined"
        :progress="data.progress" :acts="acts" :time-line="historyOf(data.steps)"
        :sections="[{ key: 'facts', title: '基本信息' }, ...sections?.(data.thing) ?? []]" @act="startAction">
        <template v-for="section in sections?.(data.thing)" :key="section.key" #[`section-${section.key}`]>
          <slot :name="`section-${section.key}`" :thing="data.thing" :reload="load.reload" />
        </template>
        <template #section-facts>
          <FactList :facts="facts(data.thing)" />
          <slot name="texts" :thing="data.thing" />
          <PaperLinks v-if="typeof ownPapers === 'function' ? !ownPapers(data.thing) : !ownPapers" :papers="data.papers" />
          <slot :thing="data.thing" :reload="load.reload" />
          <TickRecord v-if="showsTicks" :id="path.split('/').at(-1)!" :version="data.version" class="ticks" />
        </template>
      </DetailPage>
    </template>
  </LoadState>
  <RequestForm v-model:open="isFormOpen" :path="actionPath" :title="action?.word ?? ''" :verb="action?.word ?? ''"
    :initial="load.data.value && action ? initial?.(load.data.value.thing, action.act) : undefined"
    :overrides="action && overrides?.(action.act)" :extra-body="{ version: seenVersion }" :preview="action?.previewPath" :known="action?.knownPath"
    v-bind="load.data.value && action && form?.(load.data.value.thing, action.act)" @done="load.reload()" @stale="refresh" />
  <ActionDialog v-model="model" v-model:open="isConfirming" :title="action?.word ?? ''" :verb="action?.word ?? ''" :save="save" @done="load.reload()">
    <FormField v-if="needsReason" v-slot="{ id }" field="reason" label="理由" required>
      <el-input :id="id" v-model="model.reason" type="textarea" :rows="3" />
    </FormField>
    <p v-else>请先阅读文书，无误后确认。</p>
    <template v-if="action?.previewPath" #beside>
      <PaperPreview :path="action.previewPath"
        :body="!needsReason ? { version: seenVersion } : model.reason.trim() ? { version: seenVersion, reason: model.reason } : undefined" />
    </template>
  </ActionDialog>
</template>

<style scoped>
.ticks { margin-top: var(--gap-4); }
</style>
