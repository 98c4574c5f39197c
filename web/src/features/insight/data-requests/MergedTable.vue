<script setup lang="ts">
import { downloadList } from '@/api/client'
import { words } from '@/api/words'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { perform } from '@/ui/feedback'
import { numberText, plainText, shortText } from '@/ui/format'
import AnswerCell from './AnswerCell.vue'
import { countText, headOf, useTable } from './canvass'

/** Shows the answers as one table. For an area that has not answered, the program's count is shown in brackets and left out of the sums. */
const props = defineProps<{ id: string }>()
const load = useTable(props.id)
const isUnconfirmed = (row: { counts: boolean, prefilled: readonly unknown[] }) => !row.counts && row.prefilled.some(Boolean)
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <header class="head gap-above">
        <h2>汇总表</h2>
        <span class="hint end">
          {{ data.rows.length }} 个地区中 {{ data.rows.filter(row => row.counts).length }} 个已填报{{ data.rows.some(isUnconfirmed) ? '；括号中为待确认的系统数，不计入合计' : '' }}
        </span>
        <el-button @click="perform(() => downloadList(`/api/canvasses/${id}/table`, { format: 'xlsx' }))">导出 Excel</el-button>
      </header>
      <div class="figures-table" tabindex="0" role="group" aria-label="汇总表">
        <table>
          <thead>
            <tr>
              <th scope="col" class="name">地区</th>
              <th scope="col" class="name">状态</th>
              <th v-for="(one, at) in data.columns" :key="at" scope="col" :title="one.definition" :class="{ name: one.kind === 'text' }">{{ headOf(one) }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="row in data.rows" :key="row.id">
              <th scope="row" class="name"><RouterLink :to="`/canvass-replies/${row.id}`">{{ row.area }}</RouterLink></th>
              <td class="name" :title="row.answeredAt ? `${plainText(row.answeredBy ?? '')} ${shortText(row.answeredAt)}` : undefined">
                <StateTag v-bind="words.CanvassReplyState[row.state]" /> <StateTag v-if="row.late" word="逾期" tone="bad" />
              </td>
              <td v-for="(one, at) in data.columns" :key="at" :class="{ name: one.kind === 'text' }">
                <AnswerCell v-if="row.counts" :cell="row.cells[at]!" />
                <RouterLink v-else-if="row.prefilled[at]" :to="row.prefilled[at]!.path" class="quiet">（{{ countText(row.prefilled[at]!.value) }}）</RouterLink>
                <span v-else class="quiet">—</span>
              </td>
            </tr>
            <tr class="total">
              <th scope="row" class="name" colspan="2">合计</th>
              <td v-for="(sum, at) in data.sums" :key="at">{{ sum.value === null ? '' : numberText(sum.value) }}<small>{{ sum.note }}</small></td>
            </tr>
          </tbody>
        </table>
      </div>
    </template>
  </LoadState>
</template>

<style scoped src="../analysis/head.css"></style>
<style scoped src="../analysis/table.css"></style>
<style scoped>
small { display: block; color: var(--ink-2); font-size: 12px; font-weight: 400; }
</style>
