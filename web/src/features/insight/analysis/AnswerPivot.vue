<script setup lang="ts">
import { computed } from 'vue'
import CellLink from '@/features/insight/counting/CellLink.vue'
import { plainText } from '@/ui/format'
import type { Analysed } from './question'

/** A pivot table with one dimension down and one across. The greater a number, the darker its background. */
const props = defineProps<{ answer: Analysed }>()
const maxValue = computed(() => Math.max(0, ...props.answer.plot.series.flatMap(one => one.cells.map(cell => cell?.value ?? 0))) || 1)
const cellStyle = (value?: number | null) => ({ background: `rgba(31, 111, 92, ${0.16 * Math.max(0, value ?? 0) / maxValue.value})` })
</script>

<template>
  <div class="figures-table" tabindex="0" role="group" :aria-label="answer.title">
    <table>
      <thead>
        <tr>
          <th scope="col" class="name">{{ answer.by[0]?.title }}</th>
          <th v-for="(one, at) in answer.plot.series" :key="at" scope="col">{{ plainText(one.name) }}</th>
          <th scope="col">合计（{{ answer.measures[0]?.unit }}）</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(member, line) in answer.plot.categories" :key="member.key">
          <th scope="row" class="name">{{ plainText(member.name) }}</th>
          <td v-for="(one, at) in answer.plot.series" :key="at" :style="cellStyle(one.cells[line]?.value)"><CellLink :cell="one.cells[line]!" /></td>
          <td class="total"><CellLink :cell="answer.plot.totals[line]!" /></td>
        </tr>
        <tr class="total">
          <th scope="row" class="name">合计</th>
          <td v-for="(one, at) in answer.plot.series" :key="at"><CellLink :cell="one.total!" /></td>
          <td><CellLink :cell="answer.total[0]!.now" /></td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped src="./table.css"></style>
