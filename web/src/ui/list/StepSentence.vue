<script setup lang="ts">
import { computed } from 'vue'
import { plainText } from '../format'
import { leadIn } from '../progress'
import { useNow } from '../useNow'
import { awaitedName, type RowStep } from './declared'

/** Says in a row what the row's own page leads with: who must do what by when. */
const props = defineProps<{ step?: RowStep }>()
const now = useNow()
const sentence = computed(() => {
  const { step } = props
  if (!step?.mine && !step?.awaited.length) return step && `下一步：${step.step}`
  return leadIn({ ...step, act: null, who: awaitedName(step) }, now.value) + step.step
})
</script>

<template>
  <p v-if="sentence" class="hint step-sentence">{{ plainText(sentence) }}</p>
</template>

<style scoped>
.step-sentence { margin: 2px 0 0; }
</style>
