<script setup lang="ts">
import { watch } from 'vue'
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { plainText, unitText } from '@/ui/format'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import type { Trial } from './trial'

/** The server's verdicts on results that are not stored yet. */
const props = defineProps<{ sampleId: string, title: string, rows: Schemas['ResultRow'][] }>()
const emit = defineEmits<{ judged: [trial: Trial | undefined] }>()
const { data, problem, reload } = useLoad(async () =>
  (props.rows.length > 0 ? await call('POST', `/api/samples/${props.sampleId}/trial`, { rows: props.rows }) : undefined))
watch(() => JSON.stringify(props.rows), () => void reload())
watch([data, problem], () => emit('judged', problem.value ? undefined : data.value))
</script>

<template>
  <section class="trial" :aria-label="`${title} 的判定`">
    <p class="hint">{{ plainText(title) }}{{ rows.length ? '' : '：暂不判定' }}</p>
    <p v-if="problem" class="grave" role="alert">{{ Object.values(problem.errors).flat().join('') || problem.message }}</p>
    <template v-else-if="data">
      <div v-for="one in data.thresholds" :key="one.working" class="grave" role="alert">
        <b>可能涉嫌犯罪：{{ one.name }}。</b>{{ one.working }}（{{ one.basis }}）。
      </div>
      <div v-for="{ id, factorName, valueText, unit, verdict } in data.results" :key="id" class="result">
        <p class="head">
          <b>{{ plainText(factorName) }} {{ valueText }} {{ valueText === '未检出' ? '' : unitText(unit) }}</b>
          <StateTag v-bind="words.MeasurementOutcome[verdict.outcome]" />
        </p>
        <p v-if="verdict.multiple">超标 {{ verdict.multiple }} 倍</p>
        <p v-if="verdict.limit" class="hint">限值 {{ verdict.limit.text }} {{ unitText(verdict.limit.unit) }}：{{ plainText(verdict.limit.source) }}</p>
      </div>
    </template>
  </section>
</template>

<style scoped>
.trial { padding: var(--gap-2) var(--gap-3); overflow-wrap: anywhere; }
.result { padding: var(--gap-2) 0; border-bottom: 1px solid var(--line); }
.head { display: flex; justify-content: space-between; gap: var(--gap-2); }
.grave { margin: var(--gap-2) 0; padding: var(--gap-2) var(--gap-3); border-radius: var(--radius); background: #fdecea; color: var(--overdue-text); }
</style>
