<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { post } from '@/api/client'
import FieldOrigin from '@/ui/FieldOrigin.vue'
import { blank, bodyOf, validateFields, fieldsIn, shownOf } from '@/ui/formOptions'
import { plainText } from '@/ui/format'
import { originOf, readKnown, startValues, type KnownValues } from '@/ui/knownValues'
import { online } from '../link/link'
import { Hindrance, say, useBusy } from '../ui/feedback'
import Screen from '../ui/Screen.vue'
import PaperText from './PaperText.vue'
import type { Offer, Sheet } from './things'

/** The page for one action: first its fields, then the papers that it would issue, with the confirm button below their last line. */
const props = defineProps<{ offer: Offer, about: string, version: number, back: string }>()
const emit = defineEmits<{ done: [] }>()
const { busy, run } = useBusy()

const form = props.offer.form!
const fields = fieldsIn(form)
const begin = (found: KnownValues) => blank(fields, startValues(found, form.initial)) as Record<string, string | number | null>
const values = ref(begin({}))
const known = shallowRef<KnownValues>({})
const isWaiting = ref(Boolean(form.known))
const shownFields = computed(() => shownOf(fields, values.value))
const papers = shallowRef<Sheet[]>()
const needsPreview = computed(() => !!form.preview && !papers.value)

async function fillKnown() {
  await run(async () => { known.value = await readKnown(form) })
  values.value = begin(known.value)
  isWaiting.value = false
}
if (form.known) void fillKnown()

function buildBody() {
  const [fault] = Object.values(validateFields(fields, values.value)).flat()
  if (fault) throw new Hindrance(fault)
  return { ...bodyOf(form, values.value), version: props.version }
}

const previewPapers = () => run(async () => {
  papers.value = await post(form.preview!, buildBody()) as Sheet[]
  scrollTo(0, 0)
})
const submitAction = () => run(async () => {
  await post(form.path, buildBody())
  say(`已${props.offer.word}`)
  emit('done')
})
</script>

<template>
  <Screen :title="offer.word" :back="back">
    <div class="pad">
      <p><b>{{ plainText(about) }}</b></p>
      <template v-if="papers">
        <p class="note">请阅读全文，按钮位于文末。{{ offer.word }}后生成文号并定稿，无法再修改。</p>
        <PaperText v-for="(sheet, at) in papers" :key="at" :sheet="sheet" />
        <button v-if="shownFields.length" type="button" class="plain" @click="papers = undefined">返回修改</button>
      </template>
      <template v-else-if="!isWaiting">
        <label v-for="field in shownFields" :key="field.key" class="field">
          {{ field.label }}{{ field.required ? '' : '（选填）' }}
          <textarea v-if="field.kind === 'long'" v-model="values[field.key]" rows="4" :maxlength="field.most" />
          <input v-else-if="field.kind === 'money'" v-model.number="values[field.key]" data-number inputmode="decimal" min="0">
          <input v-else v-model="values[field.key]" :maxlength="field.most">
          <FieldOrigin v-if="originOf(known, field.key, values[field.key])" :origin="known[field.key]!.origin" />
          <span v-if="field.hint">{{ plainText(field.hint) }}</span>
        </label>
      </template>
      <p class="hint">{{ form.next }}以您的名义记入办理记录。</p>
      <p v-if="!online" class="note" role="alert">当前无网络，联网后方可{{ offer.word }}。</p>
      <button type="button" class="button filled" :disabled="busy || !online" @click="needsPreview ? previewPapers() : submitAction()">
        {{ needsPreview ? '请先阅读文书' : `确认${offer.word}` }}
      </button>
    </div>
  </Screen>
</template>
