<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { usePage } from '@/frame/usePage'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useFollowingLoad } from '@/ui/useLoad'
import { openWhy } from '@/ui/why'
import { dayText, shortText, today } from '@/ui/format'
import { outcomes, type Period } from './verdict'

/** Table of all an outlet's verdicts, compliant and unjudged ones included, by hour or day and by factor. Each cell opens its calculation. */
type Row = Schemas['VerdictTableTableRow']

const page = usePage()
const id = page.param('id')
const period = ref<Period>('hour')
const range = ref<[string, string]>([today(), today()])
const route = useRoute()
watch(() => route.query.day, day => { if (typeof day === 'string') range.value = [day, day] }, { immediate: true })
const load = useFollowingLoad(() => get('/api/verdicts/table', { outletId: id, period: period.value, from: range.value[0], to: range.value[1] }))
watch(period, now => { range.value = now === 'day' ? [today(-29), today()] : [today(), today()] })
useLive('verdicts', () => void load.reload())
const factors = computed(() => {
  const factorNames = new Map<string, string>()
  for (const row of load.data.value ?? []) for (const cell of row.cells) factorNames.set(cell.factor, cell.factorName)
  return [...factorNames]
})
const cellOf = (row: Row, factor: string) => row.cells.find(cell => cell.factor === factor)
const explainVerdict = (row: Row, factor: string) => openWhy(() => get('/api/verdicts/why', { outletId: id, factor, period: period.value, start: row.startAt }))
</script>

<template>
  <div class="outlet-verdicts">
    <header class="head in-row-wide gap-below">
      <h1>逐时判定</h1>
      <el-radio-group v-model="period" aria-label="均值">
        <el-radio-button value="hour">小时</el-radio-button>
        <el-radio-button value="day">日</el-radio-button>
      </el-radio-group>
      <el-date-picker v-model="range" type="daterange" value-format="YYYY-MM-DD" :clearable="false" range-separator="至" start-placeholder="开始日期"
        end-placeholder="结束日期" />
    </header>
    <LoadState :load="load">
      <template #default="{ data }">
        <EmptyState v-if="!data.length" kind="nothing-found" title="该时段无判定结果" detail="未收到小时数据，或该排放口当时无适用的限值。可更换时段。" />
        <div v-else class="card scroll">
          <table class="ruled">
            <thead><tr><th scope="col">时段</th><th v-for="[code, name] in factors" :key="code" scope="col">{{ name }}</th></tr></thead>
            <tbody>
              <tr v-for="row in data" :key="row.startAt">
                <th scope="row">{{ period === 'day' ? dayText(row.startAt) : shortText(row.startAt) }}</th>
                <td v-for="[code] in factors" :key="code">
                  <button v-if="cellOf(row, code)" type="button" class="cell" @click="explainVerdict(row, code)">
                    <StateTag :word="cellOf(row, code)!.word" :tone="outcomes[cellOf(row, code)!.outcome].tone" />
                  </button>
                  <span v-else class="hint">未上报</span>
                </td>
              </tr>
            </tbody>
          </table>
        </div>
      </template>
    </LoadState>
  </div>
</template>

<style scoped>
.head :deep(.el-date-editor) { flex: none; width: 260px; }
.scroll { overflow: auto; max-height: 74vh; }
th, td { white-space: nowrap; }
thead th { position: sticky; top: 0; background: var(--surface); }
tbody th { font-variant-numeric: tabular-nums; }
.cell { border: 0; padding: 0; background: none; cursor: pointer; }
</style>
