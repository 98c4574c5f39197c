<script setup lang="ts">
import { ref } from 'vue'
import { call } from '@/api/client'
import { validateFields, fieldsIn } from '@/ui/formOptions'
import RequestFields from '@/ui/RequestFields.vue'
import FormPage from '@/ui/FormPage.vue'
import { showSuccess } from '@/ui/feedback'
import { today } from '@/ui/format'

const props = defineProps<{ person: string }>()
const emit = defineEmits<{ saved: [], cancel: [] }>()
const model = ref({ reason: '', from: today(), until: today() })
const fields = fieldsIn({ path: '/api/people/{}/absences' })

async function save() {
  await call('POST', `/api/people/${props.person}/absences`, model.value)
  showSuccess('已登记')
}
</script>

<template>
  <FormPage v-model="model" name="" :save="save" :check="now => validateFields(fields, now)" verb="登记"
    next="该期间派发任务时不列出此人。其间到期的事项列入负责人待办的“交接”。" @saved="emit('saved')" @cancel="emit('cancel')">
    <RequestFields v-model="model" :fields="fields" />
  </FormPage>
</template>
