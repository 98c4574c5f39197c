<script setup lang="ts">
import TableColumn from '@/ui/TableColumn.vue'
import { plainText } from '@/ui/format'
import StandardChange from './StandardChange.vue'
import { days, periodWord, trustWord, unitsWord, unitText, type Outlet } from './source'
import { loadRules } from './useChoices'

/** Per outlet: what it measures, and every limit in force today with its source. */
defineProps<{ outlets: readonly Outlet[], editable: boolean }>()
const emit = defineEmits<{ edit: [outlet: Outlet] }>()
void loadRules()

interface Line { code: string, name: string, unit: string, limits: Outlet['inForce'][number][] }

function factorLines(outlet: Outlet): Line[] {
  const factors = outlet.factors.map(factor => ({
    code: factor.code, name: factor.name, unit: factor.unit, limits: outlet.inForce.filter(limit => limit.code === factor.code),
  }))
  return factors
}
</script>

<template>
  <p v-if="outlets.length === 0" class="hint">先登记排放口，再登记因子与限值。</p>
  <div v-for="outlet in outlets" :key="outlet.id" class="outlet">
    <h3>
      <span class="code">{{ outlet.code }}</span> {{ plainText(outlet.name) }}
      <button v-if="editable" type="button" class="as-link no-print" @click="emit('edit', outlet)">修改因子、标准与限值</button>
    </h3>
    <p v-for="standard in outlet.standards" :key="standard.standardNo + standard.from" class="standard">
      执行 {{ standard.standardNo }} {{ standard.category }}（{{ unitsWord[standard.units ?? 'new'] }}，{{ days(standard.from, standard.until) }}）
      <StandardChange :standard-no="standard.standardNo" />
    </p>
    <p v-if="outlet.standards.length === 0" class="hint">未登记执行标准，仅按许可限值判定。</p>
    <el-table v-if="outlet.factors.length" :data="factorLines(outlet)" row-key="code" size="small">
      <TableColumn v-slot="{ row }" :of="factorLines(outlet)" label="因子" min-width="150">{{ row.name }} <span class="code">{{ row.code }}</span></TableColumn>
      <TableColumn v-slot="{ row }" :of="factorLines(outlet)" label="单位" width="84">{{ unitText(row.unit) }}</TableColumn>
      <TableColumn v-slot="{ row }" :of="factorLines(outlet)" label="今日适用的限值" min-width="360">
        <p v-for="limit in row.limits" :key="limit.period + limit.source + limit.text" class="limit">
          {{ periodWord[limit.period] }} <b class="number">{{ limit.text }}</b> {{ unitText(limit.unit) }}
          <span class="hint">
            {{ limit.source }}<template v-if="!limit.binding">（政策承诺，超过时仅预警）</template>
            <template v-if="limit.trust && limit.trust !== 'text'">（{{ trustWord[limit.trust] ?? limit.trust }}）</template>
          </span>
        </p>
        <span v-if="row.limits.length === 0" class="hint">无限值</span>
      </TableColumn>
    </el-table>
    <p v-else class="hint">尚未登记因子。</p>
  </div>
</template>

<style scoped>
.outlet + .outlet { margin-top: var(--gap-4); padding-top: var(--gap-3); border-top: 1px solid var(--line); }
h3 { display: flex; flex-wrap: wrap; gap: var(--gap-2); align-items: baseline; margin-bottom: var(--gap-2); }
.standard { margin: 0 0 4px; }
.limit { margin: 0; }
</style>
