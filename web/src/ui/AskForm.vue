<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { post } from '@/api/client'
import { asProblem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import ActDialog from './ActDialog.vue'
import AskedInput from './AskedInput.vue'
import { blank, bodyOf, faultsOf, fieldsIn, isOutOfBounds, shownOf, type Asking, type Filled } from './asked'
import DraftButton from './assistant/DraftButton.vue'
import FormField from './FormField.vue'
import PaperPreview from './PaperPreview.vue'
import { sayDone } from './say'
import TickList from './TickList.vue'
import { plainText } from './words'

/** Asks in a dialog for what the server wants at a path, and sends it there. */
const props = defineProps<Asking & {
  title: string
  /** The button, where it is not the title. */
  verb?: string
  /** Sent along without being asked for: the version that the page shows. */
  along?: Filled
  /** Says with a passing word that it is done. */
  tells?: boolean
}>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [answer: unknown], /** Somebody else changed the thing meanwhile; sent once more, it holds. */ stale: [] }>()

const fields = computed(() => fieldsIn(props))
const ticks = computed(() => fields.value.find(field => field.kind === 'ticks'))
const model = ref<Filled>({})
const sent = ref(false)
watch(open, now => { if (now) [model.value, sent.value] = [blank(fields.value, props.given), false] }, { immediate: true })

const body = computed(() => ({ ...bodyOf(props, model.value), ...props.along }))
const whole = computed(() => Object.keys(faultsOf(fields.value, model.value)).length === 0)

let answer: unknown
async function save() {
  sent.value = true
  try { answer = await (props.send?.(body.value, model.value) ?? post(props.path, body.value)) }
  catch (thrown) {
    sent.value = false
    if (asProblem(thrown).status === 409) emit('stale')
    throw thrown
  }
  if (props.tells) sayDone(`已${props.title}`)
}
const choicesOf = (name: keyof typeof words) =>
  Object.entries(words[name] as Record<string, { word: string }>).map(([key, { word }]) => [key, word] as const)
</script>

<template>
  <ActDialog v-model="model" v-model:open="open" :title="title" :verb="verb ?? title" :next="next" :save="save" :check="now => faultsOf(fields, now)"
    :wide="wide || Boolean(ticks)" @done="emit('done', answer)">
    <dl v-if="about?.length" class="about">
      <template v-for="[label, said] in about" :key="label"><dt>{{ label }}</dt><dd>{{ plainText(said) }}</dd></template>
    </dl>
    <TickList v-if="ticks" v-model="model[ticks.key] as Schemas['ReviewItem'][]" :path="ticks.ticksOf ?? path" />
    <template v-for="{ kind, control, ...field } in shownOf(fields, model)" :key="field.key">
      <FormField v-if="kind !== 'ticks'" v-slot="{ id }" :field="field.key" :label="kind === 'tick' ? '' : field.label" :required="field.required"
        :hint="field.hint || undefined">
        <component :is="control.is" v-if="control" :id="id" v-model="model[field.key]" v-bind="control.takes?.(model)" />
        <AskedInput v-else-if="kind !== 'rows'" :id="id" v-model="model[field.key]" :kind="kind" :label="field.label" :required="field.required"
          :most="field.most" :example="field.example" :unfit="day => isOutOfBounds(field, day)" :picks="field.picks" :offers="field.offers"
          :choices="field.choices ? Object.entries(field.choices) : field.words && choicesOf(field.words)" />
        <DraftButton v-if="field.draft" v-model="model[field.key] as string" :label="field.label" :of="field.draft" />
      </FormField>
    </template>
    <slot :body="body" />
    <template v-if="preview" #beside><PaperPreview :path="preview" :body="whole ? body : undefined" :held="sent" /></template>
  </ActDialog>
</template>

<style scoped>
.about { display: grid; grid-template-columns: auto minmax(0, 1fr); gap: 6px var(--gap-4); margin: 0; padding: var(--gap-3); background: var(--page);
  border-radius: var(--radius); }
.about dt { color: var(--ink-2); } .about dd { margin: 0; color: var(--ink); overflow-wrap: anywhere; }
</style>
