<script setup lang="ts">
import { computed, ref } from 'vue'
import { call, get } from '@/api/client'
import { fieldsIn } from '@/ui/formOptions'
import AskFields from '@/ui/AskFields.vue'
import FormPage from '@/ui/FormPage.vue'
import { showSuccess } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import type { Person } from './person'

const props = defineProps<{ person?: Person }>()
const emit = defineEmits<{ saved: [id: string], cancel: [] }>()
const organisations = useLoad(() => get('/api/organisations', { size: 200 }))
const now = props.person
const model = ref({
  name: now?.name ?? '', organisationId: now?.organisationId ?? '', jobTitle: now?.jobTitle ?? '',
  phone: '', leftOn: now?.leftOn ?? null, version: now?.version ?? 0,
  legalStanding: now?.legalStanding ?? null, legalProof: now?.legalProof ?? '',
})
const fields = computed(() => fieldsIn({
  path: '/api/people',
  order: ['name', 'organisationId', 'jobTitle', 'phone', 'legalStanding', 'legalProof'],
  fit: {
    phone: { hint: now ? `现为 ${now.phone || '未登记'}；不改请留空。` : '' },
    legalProof: model.value.legalStanding && model.value.legalStanding !== 'unqualified' ? { required: true } : null,
    leftOn: now ? {} : null,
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
    <AskFields v-model="model" :fields="fields">
      <template #organisationId="{ id }">
        <el-select :id="id" v-model="model.organisationId" filterable placeholder="请选择">
          <el-option v-for="one in organisations.data.value?.items ?? []" :key="one.id" :value="one.id" :label="plainText(one.name)" />
        </el-select>
      </template>
    </AskFields>
  </FormPage>
</template>
