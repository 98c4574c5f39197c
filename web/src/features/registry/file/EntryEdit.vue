<script setup lang="ts">
import { computed, ref } from 'vue'
import { call, get } from '@/api/client'
import type { StoredFile } from '@/api/served'
import { useSession } from '@/frame/session'
import RequestInput from '@/ui/RequestInput.vue'
import FormField from '@/ui/FormField.vue'
import FormPage from '@/ui/FormPage.vue'
import { showSuccess } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import type { Entry, EntryField, EntryKind, EntryTable } from './entries'

/** Form for one entry of the file. Its fields depend on the entry's kind. */
const props = defineProps<{ source: string, kind: EntryKind, table: EntryTable, entry?: Entry, others?: readonly Entry[] }>()
const emit = defineEmits<{ saved: [], cancel: [] }>()
const existing = props.entry
/** Bureau staff choose the origin of the information that they enter; an enterprise is always its own origin. */
const isBureau = useSession().may('editSources')
const model = ref({
  answers: Object.fromEntries(props.kind.fields.map(field => [field.code, existing?.answers[field.code] ?? ''])) as Record<string, string | null>,
  origin: existing?.originCode ?? 'bureau', from: existing?.from ?? null, until: existing?.until ?? null,
  files: (existing?.files ?? []) as unknown as StoredFile[], note: existing?.note ?? '',
})
const controls = { text: 'text', phone: 'text', agency: 'body', url: 'text', number: 'text', long: 'long', day: 'day', choice: 'choice' } as const
/** The firm's outlets. An entry about any other outlet would be linked to nothing. */
const outlets = useLoad(async () => (props.kind.fields.some(field => field.code === 'outlet') ? (await get(`/api/sources/${props.source}`)).outlets : []))
const outletCodes = computed(() => (outlets.data.value ?? []).filter(outlet => !outlet.closed).map(outlet => outlet.code))
/** A field named after a kind of entry holds the number of such an entry, such as a treatment facility. */
const offersOf = ({ code }: EntryField) =>
  (code === 'outlet' ? outletCodes.value : [...new Set((props.others ?? []).filter(one => one.kind === code).flatMap(one => one.answers.code ?? []))])
const isUnknownOutlet = (field: EntryField) => {
  const typed = model.value.answers[field.code]?.trim()
  return field.code === 'outlet' && typed && outlets.data.value && !outlets.data.value.some(outlet => outlet.code === typed)
}
const hintOf = (field: EntryField) => (isUnknownOutlet(field) ? `该企业未登记排放口${model.value.answers[field.code]}，请核对编号，或先新增排放口。` : field.hint ?? undefined)
const checkRequired = (values: typeof model.value) =>
  Object.fromEntries(props.kind.fields.filter(field => field.required && !values.answers[field.code]?.trim()).map(field => [field.code, [`请填写${field.name}。`]]))

async function save() {
  const answers = Object.fromEntries(Object.entries(model.value.answers).map(([code, text]) => [code, text ?? '']))
  const form = { ...model.value, answers, kind: props.kind.code, files: model.value.files.map(file => file.id), version: existing?.version ?? 0 }
  if (!isBureau) await (existing ? call('PUT', `/api/entries/${existing.id}/own`, form) : call('POST', `/api/sources/${props.source}/entries/own`, form))
  else if (existing) await call('PUT', `/api/entries/${existing.id}`, form)
  else await call('POST', `/api/sources/${props.source}/entries`, form)
  showSuccess('已保存')
  emit('saved')
}
</script>

<template>
  <FormPage v-model="model" :name="`entry.${entry?.id ?? `${source}.${kind.code}`}`" :save="save" :check="checkRequired" @cancel="emit('cancel')">
    <FormField v-for="field in kind.fields" :key="field.code" v-slot="{ id }" :field="field.code" :label="field.name" :required="field.required"
      :hint="hintOf(field)">
      <RequestInput :id="id" v-model="model.answers[field.code]" :kind="controls[field.type]" :required="field.required" :unit="field.unit"
        :example="field.example ?? undefined" :choices="field.choices.map(word => [word, word] as const)"
        :offers="offersOf(field)" />
    </FormField>
    <FormField v-if="isBureau" v-slot="{ id }" field="origin" label="来源" hint="各来源信息不一致时并列显示，按固定次序取其一为准。">
      <RequestInput :id="id" v-model="model.origin" kind="choice" required :choices="table.origins.map(origin => [origin.code, origin.name] as const)"
        :disabled="Boolean(entry)" />
    </FormField>
    <FormField v-slot="{ id }" field="from" label="起始日期" hint="自哪一天起是这样；不清楚的留空。"><RequestInput :id="id" v-model="model.from" kind="day" /></FormField>
    <FormField v-slot="{ id }" field="until" label="截止日期" hint="仍然有效时留空。"><RequestInput :id="id" v-model="model.until" kind="day" /></FormField>
    <FormField v-slot="{ id }" field="files" label="附件"><RequestInput :id="id" v-model="model.files" kind="files" /></FormField>
    <FormField v-slot="{ id }" field="note" label="备注"><RequestInput :id="id" v-model="model.note" kind="long" :most="1000" /></FormField>
  </FormPage>
</template>
