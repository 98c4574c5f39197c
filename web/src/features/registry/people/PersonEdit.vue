<script setup lang="ts">
import { computed, ref } from 'vue'
import { call, getAll } from '@/api/client'
import { fieldsIn } from '@/ui/formOptions'
import RequestFields from '@/ui/RequestFields.vue'
import FormPage from '@/ui/FormPage.vue'
import { showSuccess } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import type { Person } from './person'

const props = defineProps<{ person?: Person }>()
const emit = defineEmits<{ saved: [id: string], cancel: [] }>()
const organisations = useLoad(() => getAll('/api/organisations'))
const existing = props.person
const model = ref({
  name: existing?.name ?? '', organisationId: existing?.organisationId ?? '', jobTitle: existing?.jobTitle ?? '',
  phone: '', leftOn: existing?.leftOn ?? null, version: existing?.version ?? 0,
  legalStanding: existing?.legalStanding ?? null, legalProof: existing?.legalProof ?? '',
})
const fields = computed(() => fieldsIn({
  path: '/api/people',
  order: ['name', 'organisationId', 'jobTitle', 'phone', 'legalStanding', 'legalProof'],
  overrides: {
    phone: { hint: existing ? `现为 ${existing.phone || '未登记'}；如不修改请留空。` : '' },
    legalProof: model.value.legalStanding && model.value.legalStanding !== 'unqualified' ? { required: true } : null,
    leftOn: existing ? {} : null,
  },
}))

async function save() {
  const form = { ...model.value, phone: model.value.phone || null }
  const saved = props.person
    ? await call('PUT', `/api/people/${props.person.id}`, form)
    : await call('POST', '/api/people', form)
  showSuccess('已保存人员')
  emit('saved', saved.id)
}
</script>

<template>
  <FormPage v-model="model" name="" :save="save" @cancel="emit('cancel')">
    <RequestFields v-model="model" :fields="fields">
      <template #organisationId="{ id }">
        <el-select :id="id" v-model="model.organisationId" filterable placeholder="请选择">
          <el-option v-for="one in organisations.data.value ?? []" :key="one.id" :value="one.id" :label="plainText(one.name)" />
        </el-select>
      </template>
    </RequestFields>
  </FormPage>
</template>
