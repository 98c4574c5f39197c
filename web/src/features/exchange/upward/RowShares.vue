<script setup lang="ts">
import { computed, watch } from 'vue'
import type { StateWord } from '@/ui/tone'

/** The states of the rows in a batch or parcel: a bar of their shares, and buttons that filter the list by state. */
const props = defineProps<{ counts?: Readonly<Record<string, number>> | null, states: Readonly<Record<string, StateWord>> }>()
const chosenState = defineModel<string>({ required: true })
const shares = computed(() => Object.entries(props.states).map(([key, state]) => ({ key, ...state, count: props.counts?.[key] ?? 0 })).filter(one => one.count))
const totalCount = computed(() => shares.value.reduce((sum, one) => sum + one.count, 0))
// Resets the filter when the chosen state has no rows left, because its button then disappears.
watch(shares, now => { if (!now.some(one => one.key === chosenState.value)) chosenState.value = '' })
</script>

<template>
  <div class="bar" aria-hidden="true"><i v-for="one in shares" :key="one.key" :class="one.tone" :style="{ flexGrow: one.count }" /></div>
  <el-radio-group v-model="chosenState" size="small" aria-label="显示范围">
    <el-radio-button value="">全部 {{ totalCount }}</el-radio-button>
    <el-radio-button v-for="one in shares" :key="one.key" :value="one.key">{{ one.word }} {{ one.count }}</el-radio-button>
  </el-radio-group>
</template>

<style scoped>
.bar { display: flex; gap: 2px; height: 10px; margin: var(--gap-3) 0 var(--gap-2); }
.bar i { min-width: 4px; border-radius: 2px; background: var(--accent); }
.bar .near { background: var(--near); } .bar .bad { background: var(--overdue); } .bar .good { background: var(--in-time-text); }
</style>
