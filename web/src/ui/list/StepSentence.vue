<script setup lang="ts">
import { computed } from 'vue'
import { buttonOf } from '@/features/platform/workbench/rows'
import { deadlineEnd } from '../clock'
import { dueText, plainText } from '../format'
import { leadIn } from '../progress'
import { useNow } from '../useNow'
import { awaitedName, type RowStep } from './declared'

/** Says in a row what the row's own page leads with: who must do what by when. */
const props = defineProps<{ step?: RowStep }>()
const now = useNow()
const sentence = computed(() => {
  const { step } = props
  if (!step) return undefined
  if (!step.mine && !awaitedName(step)) return `下一步：${step.step}${step.dueAt ? `（期限${dueText(deadlineEnd(step.dueAt))}）` : ''}`
  // A step that serves as the word of its button is a verb.
  return leadIn({ ...step, act: buttonOf(step) === step.step ? step.step : null, who: awaitedName(step) }, now.value) + step.step
})
</script>

<template>
  <p v-if="sentence" class="hint step-sentence">{{ plainText(sentence) }}<b v-if="step?.dueAt && deadlineEnd(step.dueAt) < now" class="fault">（已逾期）</b></p>
</template>

<style scoped>
.step-sentence { margin: 2px 0 0; }
</style>
