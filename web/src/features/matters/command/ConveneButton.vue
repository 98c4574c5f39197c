<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { call } from '@/api/client'
import { useSession } from '@/frame/session'
import ActionDialog from '@/ui/ActionDialog.vue'
import FirmPicker from '@/ui/FirmPicker.vue'
import FormField from '@/ui/FormField.vue'
import MomentPicker from '@/ui/MomentPicker.vue'
import { isoText } from '@/ui/format'
import AttendeeFields from './AttendeeFields.vue'

/** Begins a joint session and opens its record. Placed beside a task or an emergency, the button links the session to that task or emergency. */
const props = defineProps<{ about?: { taskId?: string, emergencyId?: string }, topic?: string, size?: 'small' }>()
const [session, router] = [useSession(), useRouter()]

// The default time is a minute ago, because this machine's clock may be ahead of the server's.
const blankModel = () => ({
  topic: props.topic?.slice(0, 100) ?? '', heldAt: isoText(Date.now() - 60_000), place: '指挥中心', people: [] as string[], others: '',
  enterpriseId: null as string | null,
})
const model = ref(blankModel())
const open = ref(false)

async function save() {
  const { id } = await call('POST', '/api/joint-sessions', { ...model.value, ...props.about })
  open.value = false
  await router.push(`/joint-sessions/${id}`)
}
</script>

<template>
  <template v-if="session.may('triageClues')">
    <el-button :type="size ? 'default' : 'primary'" :size="size" @click="model = blankModel(); open = true">发起会商</el-button>
    <ActionDialog v-model="model" v-model:open="open" title="发起会商" verb="开始记录" next="您是主持人；接着记录发言和议定事项。" :save="save"
      :check="now => ({ heldAt: now.heldAt ? [] : ['请选择时间。'] })">
      <FormField v-slot="{ id }" field="topic" label="议题" required><el-input :id="id" v-model="model.topic" maxlength="100" /></FormField>
      <FormField v-if="!about" v-slot="{ id }" field="enterpriseId" label="涉及企业" hint="选了企业，议定的现场检查可以直接成为任务。">
        <FirmPicker :id="id" v-model="model.enterpriseId" />
      </FormField>
      <FormField v-slot="{ id }" field="heldAt" label="时间" required><MomentPicker :id="id" v-model="model.heldAt" /></FormField>
      <FormField v-slot="{ id }" field="place" label="地点或方式" required><el-input :id="id" v-model="model.place" maxlength="60" /></FormField>
      <AttendeeFields v-model:people="model.people" v-model:others="model.others" />
    </ActionDialog>
  </template>
</template>
