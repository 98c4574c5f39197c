<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import StateTag from '../StateTag.vue'
import { plainText } from '../format'

/** Lists a correction's consequences: what changes with it, what must be decided, and what stays. With a model the boxes can be ticked; the model holds the
 * unticked choices. */
defineProps<{ items: readonly Schemas['CorrectionConsequence'][], withdraws?: boolean }>()
const declined = defineModel<string[]>()
const followsTag = { ...words.ConsequenceKind.follows, word: '随之改变' }
const choose = (choice: string, on: boolean) => { declined.value = [...(declined.value ?? []).filter(one => one !== choice), ...(on ? [] : [choice])] }
</script>

<template>
  <ul class="unmarked">
    <li v-for="one in items" :key="one.subject + one.text" :class="one.kind">
      <span><StateTag v-bind="withdraws && one.kind === 'follows' ? followsTag : words.ConsequenceKind[one.kind]" /></span>
      <b>{{ plainText(one.subject) }}</b>
      <span class="text muted">{{ plainText(one.text) }}</span>
      <el-checkbox v-if="one.choice" :model-value="declined ? !declined.includes(one.choice) : one.chosen" :disabled="!declined"
        @update:model-value="on => choose(one.choice!, Boolean(on))">
        {{ one.choice }}
      </el-checkbox>
    </li>
  </ul>
</template>

<style scoped>
li { display: grid; grid-template-columns: 76px 200px minmax(0, 1fr) auto; align-items: center; gap: var(--gap-3); padding: 10px var(--gap-4); }
li { min-height: 48px; border-top: 1px solid var(--line); overflow-wrap: anywhere; }
.toDecide { background: #fdf6e3; } .unlawful { background: #fdf2f1; }
@media (max-width: 900px) { li { grid-template-columns: 76px minmax(0, 1fr); } .text, .el-checkbox { grid-column: 2; } }
</style>
