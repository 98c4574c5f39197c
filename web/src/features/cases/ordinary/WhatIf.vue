<script setup lang="ts">
import { computed, reactive, shallowRef, watch } from 'vue'
import { get } from '@/api/client'
import { asProblem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import { factText, today } from '@/ui/format'

/** 假如某日送达: the deadlines that would follow, each with its calculation. Nothing is stored. */
const props = defineProps<{ limit?: string, on?: string }>()
const open = defineModel<boolean>('open', { required: true })
const limits = shallowRef<Schemas['WhatIfLimit'][]>([])
const query = reactive({ key: 'pay_fine', on: today(), extensions: 0, pausedDays: 0 })
const chosenLimit = computed(() => limits.value.find(one => one.key === query.key))
const answers = shallowRef<Schemas['WhatIfAnswer'][]>([])
const fault = shallowRef('')

watch(open, async now => {
  if (!now) return
  Object.assign(query, { key: props.limit ?? query.key, on: props.on ?? query.on })
  if (limits.value.length === 0) limits.value = await get('/api/clocks/limits')
}, { immediate: true })
watch(() => query.key, () => Object.assign(query, { extensions: 0, pausedDays: 0 }))
watch([open, query], async (_, __, cleanUp) => {
  if (!open.value) return
  let stale = false
  cleanUp(() => { stale = true })
  const [found, why] = await get('/api/clocks/what-if', { ...query }).then(all => [all, ''] as const, thrown => [[], asProblem(thrown).message] as const)
  if (!stale) [answers.value, fault.value] = [[...found], why]
}, { immediate: true })
</script>

<template>
  <el-dialog v-model="open" title="期限试算" width="720px" append-to-body>
    <div class="asked in-row-wide gap-below">
      <el-select v-model="query.key" filterable aria-label="期限">
        <el-option v-for="one in limits" :key="one.key" :value="one.key" :label="`${one.name}（${one.length}）`" />
      </el-select>
      <span>假如 <el-date-picker v-model="query.on" value-format="YYYY-MM-DD" :clearable="false" aria-label="假定的日期" /> {{ chosenLimit?.event }}</span>
      <span v-if="chosenLimit?.extensions">延长 <el-input-number v-model="query.extensions" :min="0" :max="chosenLimit.extensions" :value-on-clear="0"
        step-strictly aria-label="延长次数" /> 次</span>
      <span v-if="chosenLimit?.pauses">扣除 <el-input-number v-model="query.pausedDays" :min="0" :max="3650" :value-on-clear="0" step-strictly
        aria-label="扣除天数" /> 日</span>
    </div>
    <p v-if="fault" class="fault" role="alert">{{ fault }}</p>
    <details v-for="(one, at) in answers" :key="one.name" :open="at === 0">
      <summary>{{ one.name }} <span class="hint">{{ one.length }}</span> <b>{{ factText(one.dueOn ?? '不能确定') }}{{ one.provisional ? '（暂定）' : '' }}</b></summary>
      <ol><li v-for="(line, number) in one.why.lines" :key="number">{{ line.text }}</li></ol>
    </details>
    <p class="hint">试算不影响任何案件。</p>
  </el-dialog>
</template>

<style scoped>
.asked .el-input-number { width: 120px; }
details { padding: var(--gap-2) 0; border-top: 1px solid var(--line); }
summary { color: var(--ink); } summary b { float: right; font-size: 16px; font-variant-numeric: tabular-nums; }
ol { margin: var(--gap-2) 0 0; color: var(--ink-2); font-size: 13px; }
</style>
