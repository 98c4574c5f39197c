<script setup lang="ts">
import { computed, watch } from 'vue'
import { get } from '@/api/client'
import { shortName } from '@/features/monitoring/latest/latest'
import { useDivisions } from '@/frame/divisions'
import { shortRegion } from '@/ui/map/regions'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { numberText, plainText } from '@/ui/format'
import AreaShades from './AreaShades.vue'
import OverviewPanel from './OverviewPanel.vue'

/** 各县区: map and bars share one shade, so no legend is needed. */
defineProps<{ waitsFor?: string }>()
const divisions = useDivisions()
const load = useLoad(() => get('/api/overview/areas', divisions.scope))
watch(() => divisions.scope, () => load.reload())
useLive('verdicts', () => void load.reload(), 10_000)

const titles = { division: '各区县', enterprise: '各企业', outlet: '各排放口' }
const title = computed(() => titles[load.data.value?.part ?? 'division'])
const rows = computed(() => (load.data.value?.rows ?? []).slice(0, 7))
const maxHours = computed(() => Math.max(1, ...rows.value.map(row => row.over.value ?? 0)))
const shadeOf = (value: number) => {
  const share = value / maxHours.value
  const mix = (light: number, dark: number) => Math.round(light + (dark - light) * share)
  return `rgb(${mix(216, 42)} ${mix(230, 116)} ${mix(224, 97)})`
}
const shades = computed(() => Object.fromEntries((load.data.value?.rows ?? []).map(row => [row.id, shadeOf(row.over.value ?? 0)])))
const nameOf = (name: string) => plainText(load.data.value?.part === 'division' ? shortRegion(name) : shortName(name))
const changeOf = (now: number, before: number | null) =>
  (before === null ? '—' : now === before ? '持平' : `${now > before ? '↑' : '↓'}${Math.abs(now - before)}`)
const percentText = (value: number | null, digits = 1) => (value === null ? '—' : `${numberText(value, digits)}%`)
const hasValues = (column: 'before' | 'onTime') => rows.value.some(row => row[column] !== null)
</script>

<template>
  <OverviewPanel :title="title" hint="近 30 天" :load="load" :waits-for="waitsFor">
    <template #default="{ data }">
      <div class="both">
        <AreaShades v-if="data.region" :region="data.region" :shades="shades" class="map" @pick="code => divisions.choose(code)" />
        <table>
          <thead>
            <tr>
              <th /><th scope="col" colspan="2">高于限值小时数</th><th v-if="hasValues('before')" scope="col">增减</th>
              <th scope="col">传输率</th><th v-if="hasValues('onTime')" scope="col">按时反馈</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="row in rows" :key="row.id">
              <th scope="row" :title="plainText(row.name)">
                <button v-if="data.part === 'division'" type="button" class="as-link" @click="divisions.choose(row.id)">{{ nameOf(row.name) }}</button>
                <template v-else>{{ nameOf(row.name) }}</template>
              </th>
              <td class="bar"><i :style="{ width: `${(row.over.value ?? 0) / maxHours * 100}%`, background: shades[row.id] }" /></td>
              <td><RouterLink :to="row.over.path" :title="row.over.definition">{{ row.over.value }}</RouterLink></td>
              <td v-if="hasValues('before')" class="quiet"
                :title="row.before === null ? '前 30 天的数据不全，不作比较' : `前 30 天 ${row.before}`">{{ changeOf(row.over.value ?? 0, row.before) }}</td>
              <td><RouterLink :to="row.rates"
                :class="{ low: row.transmission !== null && row.transmission < 97 }">{{ percentText(row.transmission) }}</RouterLink></td>
              <td v-if="hasValues('onTime')"><RouterLink :to="row.needed.path" :title="`${row.needed.definition}：${row.needed.value} 件`"
                :class="{ low: row.onTime !== null && row.onTime < 90 }">
                {{ percentText(row.onTime, 0) }}
              </RouterLink></td>
            </tr>
          </tbody>
        </table>
      </div>
    </template>
  </OverviewPanel>
</template>

<style scoped>
.both { display: flex; flex: 1; gap: var(--gap-2); min-height: 0; padding: 0 14px 8px 8px; margin-top: -20px; }
.map { flex: 1 1 36%; min-width: 0; margin-top: 14px; }
table { flex: 1 1 60%; align-self: flex-start; font-size: 13px; font-variant-numeric: tabular-nums; }
thead th { color: var(--ink-2); font-size: 12px; font-weight: 400; text-align: right; white-space: nowrap; }
td, th { padding: 0; line-height: 21px; }
td { text-align: right; white-space: nowrap; }
@media (max-height: 800px) { td, th { line-height: 18px; } }
tbody th { max-width: 96px; padding-left: 6px; overflow: hidden; font-weight: 400; text-align: left; text-overflow: ellipsis; white-space: nowrap; }
tbody a { color: var(--ink); } tbody a:hover { color: var(--accent); }
tbody .as-link { color: var(--ink); }
.bar { width: 52px; }
.bar i { display: block; height: 11px; min-width: 2px; }
.quiet { color: var(--ink-2); }
a.low { color: var(--near-text); }
</style>
