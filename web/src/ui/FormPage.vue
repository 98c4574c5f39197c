<script setup lang="ts" generic="Model extends object">
import { computed, nextTick, onBeforeUnmount, provide, reactive, ref, shallowRef, toRaw, watch } from 'vue'
import { asProblem, Problem } from '@/api/problem'
import CodeLink from './CodeLink.vue'
import { formTie, type FieldErrors } from './form'
import { recall, remember } from './remembered'
import { gatherUploads, heldBack, reportUploads } from './uploads'
import { shortText } from './format'

/** A one-column form with labels above. Errors appear beside their field and are listed on top; input is stored as a draft until it is saved. `save` does the
 * work: a problem with `errors` is spread over the fields. Nothing is sent while an upload is running or has failed. */
const props = withDefaults(defineProps<{
  /** The name of the draft, including the object's id when an existing object is edited. With an empty name no draft is stored. */
  name: string
  title?: string
  save: () => Promise<unknown>
  /** Checks made here while typing; the server checks again. */
  check?: (model: Model) => Record<string, string[] | undefined>
  /** The button: 提交, 保存, 签发. */
  verb?: string
  /** A note beside the button on what submitting will do. */
  next?: string
}>(), { title: undefined, check: undefined, verb: '保存', next: undefined })
const emit = defineEmits<{ saved: [], cancel: [] }>()
const model = defineModel<Model>({ required: true })

const labels = reactive(new Map<string, { label: string, id: string }>())
const serverErrors = ref<FieldErrors>({})
const hasTried = ref(false)
const busy = ref(false)
const problem = shallowRef<Problem>()
const top = ref<HTMLElement>()
const uploads = gatherUploads()
// Whether the user has typed anything. It is reported as unsaved only if the form has no name, since a named form stores a draft.
const hasTyped = ref(false)
reportUploads(computed(() => ({ going: 0, failed: 0, typed: Number(hasTyped.value && !props.name) })))
const blockReason = computed(() => heldBack(uploads.value))

const ownErrors = computed<FieldErrors>(() => {
  const found = hasTried.value ? props.check?.(model.value) ?? {} : {}
  return Object.fromEntries(Object.entries(found).flatMap(([field, faults]) => (faults?.length ? [[field, faults]] : [])))
})
const errors = computed<FieldErrors>(() => ({ ...serverErrors.value, ...ownErrors.value }))
const faultList = computed(() => Object.entries(errors.value).flatMap(([field, faults]) =>
  faults.map(fault => ({ field, fault, label: labels.get(field)?.label, id: labels.get(field)?.id }))))
// The refusal of a single field has that field's fault as its title.
const faultsHeading = computed(() => problem.value && faultList.value.every(one => one.fault !== problem.value!.title)
  ? problem.value.title : `有 ${faultList.value.length} 处需要更正`)

provide(formTie, { errors, name: (field, label, id) => { labels.set(field, { label, id }) } })

const draftKey = computed(() => (props.name ? `draft.${props.name}` : ''))
const draft = shallowRef(draftKey.value ? recall<{ at: number, model: Model }>(draftKey.value) : undefined)
let isDraftSaved = true
let timer: ReturnType<typeof setTimeout> | undefined

function saveDraft() {
  clearTimeout(timer)
  if (isDraftSaved || !draftKey.value) return
  isDraftSaved = true
  remember(draftKey.value, { at: Date.now(), model: toRaw(model.value) })
}

watch(model, () => {
  isDraftSaved = false
  clearTimeout(timer)
  timer = setTimeout(saveDraft, 600)
}, { deep: true })
onBeforeUnmount(saveDraft)

function restoreDraft() {
  if (draft.value) model.value = draft.value.model
  draft.value = undefined
}

function dropDraft() {
  draft.value = undefined
  if (draftKey.value) remember(draftKey.value, undefined)
}

/** The server knows a field that it cannot read only by its name in the request. */
function withFieldLabel(refusal: Problem) {
  const [field = ''] = Object.keys(refusal.errors)
  const label = labels.get(field)?.label
  if (refusal.code !== 'bad-request' || !label || !refusal.title.includes(field)) return refusal
  const fault = `请填写${label}；如已填写，请检查格式。`
  return new Problem(refusal.status, refusal.code, fault, '', { [field]: [fault] })
}

async function submit() {
  if (blockReason.value) return
  hasTried.value = true
  serverErrors.value = {}
  problem.value = undefined
  if (Object.keys(ownErrors.value).length > 0) return focusFaults()
  busy.value = true
  try {
    await props.save()
    clearTimeout(timer)
    isDraftSaved = true
    hasTried.value = false
    hasTyped.value = false
    dropDraft()
    emit('saved')
  }
  catch (thrown) {
    problem.value = withFieldLabel(asProblem(thrown))
    serverErrors.value = problem.value.errors
    await focusFaults()
  }
  finally {
    busy.value = false
  }
}

async function focusFaults() {
  await nextTick()
  top.value?.scrollIntoView({ block: 'nearest' })
  top.value?.focus()
}
</script>

<template>
  <form class="form-page" novalidate @submit.prevent="submit" @input="hasTyped = true">
    <h1 v-if="title">{{ title }}</h1>
    <p v-if="draft" class="note box-caution" role="status">
      有一份未提交的草稿（{{ shortText(draft.at) }}）。
      <button type="button" class="as-link" @click="restoreDraft">继续填写</button>　<button type="button" class="as-link" @click="dropDraft">放弃草稿</button>
    </p>
    <div v-if="problem || faultList.length" ref="top" class="faults box-refused" role="alert" tabindex="-1">
      <p v-if="problem">
        <b>{{ faultsHeading }}</b><template v-if="problem.detail">；{{ problem.detail }}</template> <CodeLink :code="problem.code" />
        <a v-if="problem.path" :href="problem.path" target="_blank" rel="noopener"> 去补全 ›</a>
      </p>
      <p v-else><b>{{ faultsHeading }}</b></p>
      <ul v-if="faultList.length">
        <li v-for="(one, index) in faultList" :key="index">
          <a v-if="one.id" :href="`#${one.id}`">{{ one.label || '勾选' }}</a><template v-else>{{ one.label || '提交内容' }}</template>：{{ one.fault }}
        </li>
      </ul>
    </div>
    <slot :errors="errors" />
    <footer class="end">
      <el-button type="primary" native-type="submit" :loading="busy" :disabled="blockReason !== ''">{{ verb }}</el-button>
      <el-button @click="emit('cancel')">取消</el-button>
      <b v-if="blockReason" class="caution" role="status">{{ blockReason }}</b>
      <span v-else-if="next" class="hint">{{ next }}</span>
    </footer>
  </form>
</template>

<style scoped>
.faults { color: var(--overdue-text); }
.form-page { max-width: 720px; display: flex; flex-direction: column; gap: var(--gap-4); }
.faults ul { margin: 4px 0 0; padding-left: 1.4em; }
.faults a { color: inherit; text-decoration: underline; }
.end { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); padding-top: var(--gap-3); border-top: 1px solid var(--line); }
.end .el-button + .el-button { margin-left: 0; }
</style>
