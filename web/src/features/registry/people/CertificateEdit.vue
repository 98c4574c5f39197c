<script setup lang="ts">
import { ref } from 'vue'
import { call } from '@/api/client'
import { validateFields, fieldsIn } from '@/ui/formOptions'
import AskFields from '@/ui/AskFields.vue'
import DivisionSelect from '@/ui/DivisionSelect.vue'
import FormPage from '@/ui/FormPage.vue'
import { showSuccess } from '@/ui/feedback'
import { today } from '@/ui/format'
import type { Certificate } from './person'

const props = defineProps<{ person: string, division: string, certificate?: Certificate }>()
const emit = defineEmits<{ saved: [], cancel: [] }>()
const now = props.certificate
const model = ref({
  number: now?.number ?? '', issuer: now?.issuer ?? '', area: now?.area ?? props.division, validFrom: now?.validFrom ?? today(), validTo: now?.validTo ?? '',
  suspendedFrom: now?.suspendedFrom ?? null, suspendedTo: now?.suspendedTo ?? null, revokedOn: now?.revokedOn ?? null, reason: '', version: now?.version ?? 0,
})
const stored = now ? {} : null
const fields = fieldsIn({ path: '/api/people/{}/certificates', fit: { suspendedFrom: stored, suspendedTo: stored, revokedOn: stored, reason: stored } })

async function save() {
  if (props.certificate) await call('PUT', `/api/people/${props.person}/certificates/${props.certificate.id}`, model.value)
  else await call('POST', `/api/people/${props.person}/certificates`, model.value)
  showSuccess('已保存执法证')
}
</script>

<template>
  <FormPage v-model="model" name="" :save="save" :check="form => validateFields(fields, form)" next="证件到期、暂扣或吊销期间，不能承办任务和案件。"
    @saved="emit('saved')" @cancel="emit('cancel')">
    <AskFields v-model="model" :fields="fields">
      <template #area="{ id }"><DivisionSelect :id="id" v-model="model.area" above /></template>
    </AskFields>
  </FormPage>
</template>
