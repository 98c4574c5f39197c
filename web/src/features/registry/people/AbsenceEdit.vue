<script setup lang="ts">
import { ref } from 'vue'
import { call } from '@/api/client'
import FormField from '@/ui/FormField.vue'
import FormPage from '@/ui/FormPage.vue'
import { sayDone } from '@/ui/say'
import { today } from '@/ui/words'

const props = defineProps<{ person: string }>()
const emit = defineEmits<{ saved: [], cancel: [] }>()
const model = ref({ reason: '', from: today(), until: today() })

async function save() {
  await call('POST', `/api/people/${props.person}/absences`, model.value)
  sayDone('已登记')
}
</script>

<template>
  <FormPage v-model="model" name="" :save="save" verb="登记" next="这些天派任务时不会列出此人。其间到期的事项列入负责人待办的“交接”。" @saved="emit('saved')" @cancel="emit('cancel')">
    <FormField v-slot="{ id }" field="reason" label="事由" required>
      <el-input :id="id" v-model="model.reason" maxlength="100" placeholder="如休假、培训、借调" />
    </FormField>
    <FormField v-slot="{ id }" field="from" label="自" required><el-date-picker :id="id" v-model="model.from" value-format="YYYY-MM-DD" /></FormField>
    <FormField v-slot="{ id }" field="until" label="至" required><el-date-picker :id="id" v-model="model.until" value-format="YYYY-MM-DD" /></FormField>
  </FormPage>
</template>
