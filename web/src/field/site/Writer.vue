<script setup lang="ts">
import { ref } from 'vue'
import { useBusy } from '../ui/feedback'

/** The input for typing a message. It is cleared once `send` has succeeded. */
const props = defineProps<{ send: (text: string) => Promise<unknown> }>()
const text = ref('')
const { busy, run } = useBusy()
const submit = () => run(async () => {
  await props.send(text.value.trim())
  text.value = ''
})
</script>

<template>
  <form @submit.prevent="submit">
    <label class="field"><input v-model="text" maxlength="500" aria-label="消息" placeholder="记入任务的办理记录" enterkeyhint="send"></label>
    <button class="button filled" :disabled="busy || !text.trim()">发送</button>
  </form>
</template>

<style scoped>
form { display: flex; align-items: center; gap: 10px; width: 100%; }
label { flex: 1; min-width: 0; }
</style>
