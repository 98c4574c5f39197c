<script setup lang="ts">
import { computed } from 'vue'
import { buttonOf, formPathOf, shortStepOf } from '@/features/platform/workbench/rows'
import { plainText } from '../format'
import { awaitedName, type RowStep } from './declared'

/** The last cell of a row: the user's own step as a button, or who is awaited. */
const props = defineProps<{ step?: RowStep, urgent: boolean }>()

const awaitedText = computed(() => {
  const [who, what] = [awaitedName(props.step!), shortStepOf(props.step!)]
  return plainText(!who ? what : props.step!.optional ? `${who}可${what}` : what === buttonOf(props.step!) ? `待${who}${what}` : `${who}：${what}`)
})
</script>

<template>
  <RouterLink v-if="step?.mine" :to="formPathOf(step)" class="own-step" :class="{ urgent }" :title="step.step" @click.stop>{{ buttonOf(step) }}</RouterLink>
  <span v-else class="hint" :title="step?.step">{{ step ? awaitedText : '无' }}</span>
</template>

<style scoped>
.own-step {
  display: inline-block; min-width: 76px; padding: 0 10px; border: 1px solid var(--accent); border-radius: var(--radius);
  background: var(--surface); color: var(--accent); line-height: 21px; text-align: center; text-decoration: none; vertical-align: top;
}
.own-step:hover, .own-step.urgent { background: var(--accent); color: #fff; }
</style>
