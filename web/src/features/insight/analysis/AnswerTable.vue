<script setup lang="ts">
import { computed } from 'vue'
import CellLink from '@/features/insight/counting/CellLink.vue'
import { plainText } from '@/ui/format'
import { changeText, type Analysed } from './question'

/** Each group with all its numbers, and the total below. */
const props = defineProps<{ answer: Analysed }>()
const hasShares = computed(() => props.answer.rows.some(row => row.share != null))
const hasRanks = computed(() => props.answer.rows.some(row => row.rank != null))
const rows = computed<Analysed['rows']>(() => [...props.answer.rows, { members: [], cells: props.answer.total, share: null, rank: null }])
</script>

<template>
  <div class="figures-table" tabindex="0" role="group" :aria-label="answer.title">
    <table>
      <thead>
        <tr>
          <th v-for="one in answer.by" :key="one.key" scope="col" class="name">{{ one.title }}</th>
          <th v-if="!answer.by.length" scope="col" class="name">范围</th>
          <template v-for="(one, at) in answer.measures" :key="one.key">
            <th scope="col" :title="one.definition">{{ one.title }}（{{ one.unit }}）</th>
            <th v-if="!at && hasShares" scope="col">占比</th>
            <th v-if="!at && hasRanks" scope="col">名次</th>
            <template v-if="answer.against"><th scope="col">{{ answer.against }}</th><th scope="col">增减</th></template>
          </template>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(row, line) in rows" :key="line" :class="{ total: !row.members.length }">
          <th v-for="(member, at) in row.members" :key="at" scope="row" class="name">{{ plainText(member.name) }}</th>
          <th v-if="!row.members.length" scope="row" class="name" :colspan="answer.by.length || 1">合计</th>
          <template v-for="(cell, at) in row.cells" :key="at">
            <td><CellLink :cell="cell.now" /></td>
            <td v-if="!at && hasShares">{{ row.share == null ? '—' : `${row.share}%` }}</td>
            <td v-if="!at && hasRanks">{{ row.rank ?? '—' }}</td>
            <template v-if="answer.against">
              <td><CellLink v-if="cell.before" :cell="cell.before" /><template v-else>—</template></td>
              <td class="quiet">{{ changeText(cell, answer.measures[at]!.unit) }}</td>
            </template>
          </template>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped src="./table.css"></style>
