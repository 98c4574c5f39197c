<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { post } from '@/api/client'
import { asProblem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import ActionDialog from './ActionDialog.vue'
import { blank, bodyOf, validateFields, fieldsIn, type FormOptions, type FormValues } from './formOptions'
import AskFields from './AskFields.vue'
import PaperPreview from './PaperPreview.vue'
import { showSuccess } from './feedback'
import TickList from './TickList.vue'
import { plainText } from './format'

/** Asks in a dialog for what the server wants at a path, and sends it there. */
const props = defineProps<FormOptions & {
  title: string
  /** The button, where it is not the title. */
  verb?: string
  /** Sent along without being asked for: the version that the page shows. */
  along?: FormValues
  /** Says with a passing word that it is done. */
  tells?: boolean
}>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [answer: unknown], /** Somebody else changed the thing meanwhile; sent once more, it holds. */ stale: [] }>()

const fields = computed(() => fieldsIn(props))
const ticks = computed(() => fields.value.find(field => field.kind === 'ticks'))
const model = ref<FormValues>({})
const sent = ref(false)
watch(open, now => { if (now) [model.value, sent.value] = [blank(fields.value, props.given), false] }, { immediate: true })

const body = computed(() => ({ ...bodyOf(props, model.value), ...props.along }))
const whole = computed(() => Object.keys(validateFields(fields.value, model.value)).length === 0)

let answer: unknown
async function save() {
  sent.value = true
  try { answer = await (props.send?.(body.value, model.value) ?? post(props.path, body.value)) }
  catch (thrown) {
    sent.value = false
    if (asProblem(thrown).status === 409) emit('stale')
    throw thrown
  }
  if (props.tells) showSuccess(`已${props.title}`)
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" :title="title" :verb="verb ?? title" :next="next" :save="save" :check="now => validateFields(fields, now)"
    :wide="wide || Boolean(ticks)" @done="emit('done', answer)">
    <dl v-if="about?.length" class="about">
      <template v-for="[label, said] in about" :key="label"><dt>{{ label }}</dt><dd>{{ plainText(said) }}</dd></template>
    </dl>
    <TickList v-if="ticks" v-model="model[ticks.key] as Schemas['ReviewItem'][]" :path="ticks.ticksOf ?? path" />
    <AskFields v-model="model" :fields="fields" />
    <slot :body="body" />
    <template v-if="preview" #beside><PaperPreview :path="preview" :body="whole ? body : undefined" :held="sent" /></template>
  </ActionDialog>
</template>

<style scoped>
.about { display: grid; grid-template-columns: auto minmax(0, 1fr); gap: 6px var(--gap-4); margin: 0; padding: var(--gap-3); background: var(--page);
  border-radius: var(--radius); }
.about dt { color: var(--ink-2); } .about dd { margin: 0; color: var(--ink); overflow-wrap: anywhere; }
</style>
