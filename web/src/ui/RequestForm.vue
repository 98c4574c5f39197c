<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { post, put } from '@/api/client'
import { asProblem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import ActionDialog from './ActionDialog.vue'
import FixedValues from './FixedValues.vue'
import { blank, bodyOf, validateFields, fieldsIn, shownOf, type FormOptions, type FormValues } from './formOptions'
import { readKnown, startValues, type KnownValues } from './knownValues'
import RequestFields from './RequestFields.vue'
import PaperPreview from './PaperPreview.vue'
import { perform, showSuccess } from './feedback'
import TickList from './TickList.vue'
import { plainText } from './format'

/** A dialog that asks for the fields which the server declares for a path, and sends them to that path. */
const props = defineProps<FormOptions & {
  title: string
  /** The button's label, if it differs from the title. */
  verb?: string
  /** Values sent without being asked for, such as the version that the page shows. */
  extraBody?: FormValues
  /** Whether to show a brief success message. */
  tells?: boolean
  /** The success message, if it is not made from the title. */
  success?: string
}>()
/** `above` and the default slot stand before and after the fields. A slot with the key of a field replaces that field's control, which takes `id`. */
defineSlots<Record<string, ((props: { id?: string, values: FormValues, body: FormValues }) => unknown) | undefined>>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [answer: unknown], /** Somebody else changed the thing meanwhile; sent once more, it holds. */ stale: [] }>()

const model = ref<FormValues>({})
const fields = computed(() => fieldsIn(props, model.value))
const ticksField = computed(() => fields.value.find(field => field.kind === 'ticks'))
const isSent = ref(false)
const knownValues = shallowRef<KnownValues>({})
const fixedFields = computed(() => shownOf(fields.value, model.value).filter(({ key }) => knownValues.value[key]?.isFixed))
const askedFields = computed(() => fields.value.filter(({ key }) => !knownValues.value[key]?.isFixed))
const isWaiting = ref(false)
let openings = 0

// If the known values cannot be read, the form says why and opens without them.
async function begin() {
  const opening = ++openings
  isWaiting.value = Boolean(props.known)
  const found = props.known ? await perform(() => readKnown(props)) ?? {} : {}
  if (opening !== openings) return
  const values = startValues(found, props.initial)
  knownValues.value = found
  model.value = blank(fieldsIn(props, values), values)
  isSent.value = false
  isWaiting.value = false
}
watch(open, now => { if (now) void begin() }, { immediate: true })

const body = computed(() => ({ ...bodyOf(props, model.value), ...props.extraBody }))
const isValid = computed(() => Object.keys(validateFields(fields.value, model.value)).length === 0)

let answer: unknown
async function save() {
  isSent.value = true
  try { answer = await (props.send?.(body.value, model.value) ?? (props.method === 'PUT' ? put : post)(props.path, body.value)) }
  catch (thrown) {
    isSent.value = false
    if (asProblem(thrown).status === 409) emit('stale')
    throw thrown
  }
  if (props.tells || props.success) showSuccess(props.success ?? `已${props.title}`)
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" :title="title" :verb="verb ?? title" :next="next" :save="save" :check="now => validateFields(fields, now)"
    :wide="wide || Boolean(ticksField)" :waiting="isWaiting" @done="emit('done', answer)">
    <dl v-if="about?.length" class="about term-list">
      <template v-for="[label, said] in about" :key="label"><dt>{{ label }}</dt><dd>{{ plainText(said) }}</dd></template>
    </dl>
    <FixedValues v-if="fixedFields.length" :fields="fixedFields" :known="knownValues" />
    <TickList v-if="ticksField" v-model="model[ticksField.key] as Schemas['ReviewItem'][]" :path="ticksField.ticksOf ?? path" />
    <slot name="above" :values="model" :body="body" />
    <div class="fields" :class="{ pairs: fields.some(field => field.half) }">
      <RequestFields v-model="model" :fields="askedFields" :known="knownValues">
        <template v-for="{ key } in fields.filter(field => $slots[field.key])" #[key]="{ id }">
          <slot :id="id" :name="key" :values="model" :body="body" />
        </template>
      </RequestFields>
    </div>
    <slot :values="model" :body="body" />
    <template v-if="preview" #beside><PaperPreview :path="preview" :body="isValid ? body : undefined" :held="isSent" /></template>
  </ActionDialog>
</template>

<style scoped>
.fields { display: contents; }
.pairs { display: grid; grid-template-columns: repeat(auto-fit, minmax(260px, 1fr)); gap: var(--gap-4); }
.pairs > :deep(.form-field:not(.half)) { grid-column: 1 / -1; }
.about { margin: 0; padding: var(--gap-3); background: var(--page); border-radius: var(--radius); }
.about dd { color: var(--ink); }
</style>
