<script setup lang="ts">
import { get } from '@/api/client'
import { trustWord } from '@/features/registry/sources/source'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { numberText, shortText } from '@/ui/format'
import { stateWords } from './amount'

/** One outlet's hourly amounts for a day: the measured value, or the substitute value and the reason for it. */
const props = defineProps<{ outlet: string, factor: string, day: string }>()
const load = useLoad(() => get('/api/amounts/hours', { outletId: props.outlet, factor: props.factor, day: props.day }))
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <h3>{{ day }} 各小时{{ data.factorName }}排放量</h3>
      <table class="ruled">
        <thead><tr><th>时</th><th>状态</th><th class="number">实测（kg）</th><th class="number">替代（kg）</th><th>替代依据</th></tr></thead>
        <tbody>
          <tr v-for="(line, hour) in data.lines" :key="line.from">
            <td>{{ hour }}</td><td>{{ stateWords[line.state] }}</td>
            <td class="number">{{ line.amount === null || line.amount === undefined ? '无' : numberText(line.amount) }}</td>
            <td class="number">{{ line.substituted === null || line.substituted === undefined ? '' : numberText(line.substituted) }}</td>
            <td>{{ line.because ?? '' }}</td>
          </tr>
        </tbody>
      </table>
      <p class="hint">
        替代规则：{{ data.rule || '未载入' }} {{ data.clause }}（{{ trustWord[data.trust] ?? '未载入' }}）。替代值仅用于排放量，不用于超标判定。{{ shortText(data.countedAt) }}
        统计（{{ data.why }}）。<template v-if="data.flow">{{ data.flow }}。</template>
      </p>
    </template>
  </LoadState>
</template>

<style scoped>
.number { white-space: nowrap; }
</style>
