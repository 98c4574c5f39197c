<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import type { FormValues, FieldOverrides } from '@/ui/formOptions'
import { perform } from '@/ui/feedback'

/** For whoever keeps the files: a button with a form whose choices are fetched when it is pressed. */
const props = defineProps<{
  path: string
  word: string
  /** Of the form, where the word does not say enough. */
  title?: string
  next?: string
  fit?: () => FieldOverrides | Promise<FieldOverrides>
  given?: FormValues
  along?: FormValues
  look?: 'primary' | 'link'
}>()
const emit = defineEmits<{ done: [] }>()
const session = useSession()
const open = ref(false)
const fitted = shallowRef<FieldOverrides>()
/** As it stood when the form was opened: what somebody else did meanwhile is not overwritten unseen. */
const sent = shallowRef<FormValues>()

async function press() {
  fitted.value = await perform(async () => await props.fit?.() ?? {})
  sent.value = props.along
  open.value = fitted.value !== undefined
}
</script>

<template>
  <template v-if="session.may('keepStaffFiles')">
    <button v-if="look === 'link'" type="button" class="as-link no-print" @click.stop="press">{{ word }}</button>
    <el-button v-else :type="look ?? 'default'" :size="look ? undefined : 'small'" class="no-print" @click="press">{{ word }}</el-button>
    <RequestForm v-if="fitted" v-model:open="open" :path="path" :title="title ?? word" verb="保存" :next="next" :fit="fitted" :given="given" :along="sent"
      @done="emit('done')" />
  </template>
</template>
