<script setup lang="ts">
import { ref, watch } from 'vue'
import type { Answer } from '@/api/served'
import { plainText, shortNumber } from '@/ui/format'
import { figure } from '../quality/quality'

/** The figures of the chart, with the number of days and outlets that each month covers. */
type EmissionData = Answer<'/api/emissions'>
const props = defineProps<{ found: EmissionData, lines: EmissionData['counties'] }>()
defineSlots<{ name: (props: { line: EmissionData['counties'][number] }) => unknown }>()
const SIZE = 10
const page = ref(1)
watch(() => props.lines, () => { page.value = 1 })
const tonnes = (value: number | null) => (value === null ? '—' : shortNumber(value))
// Sums the lines themselves, so that the table also adds up while days are being closed.
function sumOf(part: (line: EmissionData['counties'][number]) => number | null | undefined) {
  const known = props.lines.flatMap(line => part(line) ?? [])
  return tonnes(known.length ? known.reduce((sum, one) => sum + one) : null)
}
</script>

<template>
  <div class="rolls">
    <table class="figures">
      <thead>
        <tr>
          <th scope="col" class="words">排放量（吨）</th>
          <th v-for="one in found.months" :key="one.period" scope="col">{{ Number(one.period.slice(5)) }}月</th><th scope="col">合计</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="line in lines.slice((page - 1) * SIZE, page * SIZE)" :key="line.key">
          <th scope="row" class="words long"><slot name="name" :line="line">{{ plainText(line.name) }}</slot></th>
          <td v-for="(one, at) in line.months" :key="at">{{ tonnes(one) }}</td><td>{{ tonnes(line.tonnes) }}</td>
        </tr>
        <tr class="sum">
          <th scope="row" class="words">合计</th>
          <td v-for="(one, at) in found.months" :key="one.period">{{ sumOf(line => line.months[at]) }}</td><td>{{ sumOf(line => line.tonnes) }}</td>
        </tr>
        <tr><th scope="row" class="words">其中替代</th><td v-for="one in found.months" :key="one.period">{{ tonnes(one.substitutedTonnes) }}</td><td /></tr>
        <tr>
          <th scope="row" class="words">天数 / 排放口数</th>
          <td v-for="one in found.months" :key="one.period">{{ one.days ? `${one.days} / ${one.outlets}` : '—' }}</td><td />
        </tr>
        <tr v-for="factor in [found.measured, ...found.weather]" :key="factor.code">
          <th scope="row" class="words">{{ factor.name }}（{{ factor.unit }}）</th>
          <td v-for="one in found.months" :key="one.period">{{ figure(one.values[factor.code], factor.decimals + 1) }}</td><td />
        </tr>
      </tbody>
    </table>
  </div>
  <el-pagination v-model:current-page="page" :total="lines.length" :page-size="SIZE" layout="total, prev, pager, next" size="small" hide-on-single-page />
</template>
