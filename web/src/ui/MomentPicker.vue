<script setup lang="ts">
import { computed } from 'vue'
import { fullText } from './format'

/** Picks a moment by the clock of Beijing, whatever clock the machine has; the model is an instant as the server gives and takes it. */
const model = defineModel<string | null | undefined>({ required: true })
const beijingText = computed({
  get: () => (model.value ? fullText(model.value) : null),
  set: (text: string | null) => { model.value = text && `${text.replace(' ', 'T')}+08:00` },
})
</script>

<template>
  <!-- The picker's own button for now takes the clock of the machine. -->
  <el-date-picker v-model="beijingText" type="datetime" format="YYYY-MM-DD HH:mm" value-format="YYYY-MM-DD HH:mm:ss" :show-now="false" />
</template>
