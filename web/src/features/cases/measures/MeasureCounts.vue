<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import DayRange from '@/ui/DayRange.vue'
import FigureLink from '@/ui/FigureLink.vue'
import LoadState from '@/ui/LoadState.vue'
import { usualDays } from '@/ui/periods'
import EmptyState from '@/ui/EmptyState.vue'
import { useLive } from '@/ui/useLive'
import { useFollowingLoad } from '@/ui/useLoad'
import { today } from '@/ui/format'

type Line = Schemas['CountMeasuresLine']

/** How many measures of each kind by month and area. Each number opens its rows. */
const divisions = useDivisions()
const from = ref<string | undefined>(usualDays().from)
const to = ref<string | undefined>(today())
const query = computed(() => ({ from: from.value, to: to.value, ...divisions.scope }))
const load = useFollowingLoad(() => get('/api/measures/statistics', query.value))
useLive('cases', () => void load.reload())

/** The indexes of the kinds that have records; the other kinds would be columns of zeros. */
const shownIndexes = computed(() => (load.data.value?.sum ?? []).flatMap((figure, at) => (figure.value ? [at] : [])))
/** Bars of one table share one scale. */
const barWidth = (lines: readonly Line[], figure: Schemas['Figure']) =>
  `${100 * (figure.value ?? 0) / Math.max(1, ...lines.flatMap(line => line.figures.map(one => one.value ?? 0)))}%`
</script>

<template>
  <div class="in-column">
    <header class="card head in-row-wide">
      <PageTitle />
      <DayRange v-model:from="from" v-model:to="to" />
    </header>
    <LoadState :load="load">
      <template #default="{ data }">
        <ul class="sums">
          <li v-for="figure in data.sum.filter(one => one.value)" :key="figure.path" class="card">
            {{ figure.title }}<p><b><FigureLink :figure="figure" /></b> {{ figure.unit }}</p><span class="hint">{{ figure.definition }}</span>
          </li>
        </ul>
        <section v-if="!shownIndexes.length" class="card"><EmptyState kind="nothing-found" title="该时段无配套措施记录" detail="请更换时段或区域。" /></section>
        <template v-else>
          <p v-if="shownIndexes.length < data.sum.length" class="hint">该时段无记录的措施：{{ data.sum.filter(one => !one.value).map(one => one.title).join('、') }}。</p>
          <section v-for="(lines, by) in { 月份: data.months, 区域: data.areas }" :key="by" class="card">
            <h2>按{{ by }}</h2>
            <table class="ruled">
              <thead><tr><th scope="col">{{ by }}</th><th v-for="at in shownIndexes" :key="at" scope="col">{{ data.sum[at]!.title }}（件）</th></tr></thead>
              <tbody>
                <tr v-for="line in lines" :key="line.name">
                  <th scope="row">{{ line.name }}</th>
                  <td v-for="at in shownIndexes" :key="at">
                    <span class="cell">
                      <FigureLink :figure="line.figures[at]!" />
                      <i :style="{ width: barWidth(lines, line.figures[at]!), background: `var(--series-${at % 6 + 1})` }" />
                    </span>
                  </td>
                </tr>
              </tbody>
            </table>
          </section>
        </template>
      </template>
    </LoadState>
  </div>
</template>

<style scoped>
.sums { display: grid; grid-template-columns: repeat(auto-fill, minmax(220px, 1fr)); gap: var(--gap-3); margin: 0; padding: 0; list-style: none; }
.sums b { font-size: var(--text-figure); } .sums .hint { font-size: 12px; }
table { table-layout: fixed; }
.cell { display: grid; grid-template-columns: 40px 1fr; align-items: center; } i { height: 14px; border-radius: 2px; }
</style>
