<script setup lang="ts">
import { ref } from 'vue'
import { call } from '@/api/client'
import DivisionSelect from '@/ui/DivisionSelect.vue'
import FormField from '@/ui/FormField.vue'
import NamePicker from '@/ui/NamePicker.vue'
import FormPage from '@/ui/FormPage.vue'
import { sayDone } from '@/ui/say'
import { today } from '@/ui/words'
import type { Certificate } from './person'

const props = defineProps<{ person: string, division: string, certificate?: Certificate }>()
const emit = defineEmits<{ saved: [], cancel: [] }>()
const now = props.certificate
const model = ref({
  number: now?.number ?? '', issuer: now?.issuer ?? '', area: now?.area ?? props.division, validFrom: now?.validFrom ?? today(), validTo: now?.validTo ?? '',
  suspendedFrom: now?.suspendedFrom ?? null, suspendedTo: now?.suspendedTo ?? null, revokedOn: now?.revokedOn ?? null, reason: '', version: now?.version ?? 0,
})
const check = (form: typeof model.value) => ({ validFrom: form.validFrom ? undefined : ['请填写起日'], validTo: form.validTo ? undefined : ['请填写止日'] })

async function save() {
  if (props.certificate) await call('PUT', `/api/people/${props.person}/certificates/${props.certificate.id}`, model.value)
  else await call('POST', `/api/people/${props.person}/certificates`, model.value)
  sayDone('已保存执法证')
}
</script>

<template>
  <FormPage v-model="model" name="" :save="save" :check="check" next="证件到期、暂扣或吊销期间，不能承办任务和案件。" @saved="emit('saved')" @cancel="emit('cancel')">
    <FormField v-slot="{ id }" field="number" label="证号" required><el-input :id="id" v-model="model.number" maxlength="40" /></FormField>
    <FormField v-slot="{ id }" field="issuer" label="发证机关"><NamePicker :id="id" v-model="model.issuer" picks="unit" /></FormField>
    <FormField v-slot="{ id }" field="area" label="有效区域" required>
      <DivisionSelect :id="id" v-model="model.area" above />
    </FormField>
    <FormField v-slot="{ id }" field="validFrom" label="有效期起" required hint="照证件填写；不清楚的，从今天起算。">
      <el-date-picker :id="id" v-model="model.validFrom" value-format="YYYY-MM-DD" />
    </FormField>
    <FormField v-slot="{ id }" field="validTo" label="有效期止" required hint="当日仍有效。">
      <el-date-picker :id="id" v-model="model.validTo" value-format="YYYY-MM-DD" />
    </FormField>
    <template v-if="certificate">
      <FormField v-slot="{ id }" field="suspendedFrom" label="暂扣起日">
        <el-date-picker :id="id" v-model="model.suspendedFrom" value-format="YYYY-MM-DD" />
      </FormField>
      <FormField v-slot="{ id }" field="suspendedTo" label="暂扣止日"><el-date-picker :id="id" v-model="model.suspendedTo" value-format="YYYY-MM-DD" /></FormField>
      <FormField v-slot="{ id }" field="revokedOn" label="吊销日期"><el-date-picker :id="id" v-model="model.revokedOn" value-format="YYYY-MM-DD" /></FormField>
      <FormField v-slot="{ id }" field="reason" label="原因" hint="暂扣或吊销时填写。"><el-input :id="id" v-model="model.reason" maxlength="200" /></FormField>
    </template>
  </FormPage>
</template>
