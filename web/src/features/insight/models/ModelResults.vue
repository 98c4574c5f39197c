<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import ChanceBand from '@/features/matters/targeting/ChanceBand.vue'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import DayRange from '@/ui/DayRange.vue'
import LoadState from '@/ui/LoadState.vue'
import { daysOfPeriod } from '@/ui/periods'
import EmptyState from '@/ui/EmptyState.vue'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useAddress } from '@/ui/useAddress'
import { useFollowingLoad } from '@/ui/useLoad'
import { numberText } from '@/ui/format'
import CellLink from '../counting/CellLink.vue'

/** 模型成效: the outcomes of each model's clues, compared with the findings of routine checks. */
const divisions = useDivisions()
const filters = useAddress({ ...daysOfPeriod('twelveMonths'), by: 'model' })
const asked = computed(() => ({ ...divisions.scope, from: filters.from, to: filters.to }))
const load = useFollowingLoad(() => get('/api/model-results', asked.value))
const groupings = computed(() => load.data.value?.groupings ?? [])
const grouping = computed(() => groupings.value.find(one => one.key === filters.by) ?? groupings.value[0])
const lines = computed(() => grouping.value?.lines ?? [])
const failingModels = computed(() => groupings.value[0]?.lines.filter(line => line.worth === 'fails') ?? [])
const counts = [['hits', '命中'], ['aside', '被搁置'], ['clues', '线索'], ['pending', '待核查'], ['filed', '成案']] as const
const rates = [['precision', '查实率（已到现场的线索）'], ['yield', '产出率（含未检查即排除的）']] as const
</script>

<template>
  <div class="in-column">
    <header><PageTitle /><DayRange v-model:from="filters.from" v-model:to="filters.to" /></header>
    <LoadState :load="load">
      <template #default="{ data }">
        <div class="top">
          <section class="card">
            <h2>从命中到成案</h2>
            <dl>
              <div v-for="[key, word] in counts" :key="key" class="grow"><dt>{{ word }}</dt><dd><CellLink :cell="data.whole[key]" /></dd></div>
            </dl>
            <p v-if="failingModels.length" class="fault">无成效的模型：{{ failingModels.map(line => line.name).join('、') }}。可在阈值试算中调低权重或收紧阈值。</p>
            <p v-else class="hint">暂未发现无成效的模型。</p>
          </section>
          <section class="card">
            <h2>各检查方式的问题发现率</h2>
            <div v-for="(way, at) in data.ways" :key="way.name" class="way">
              <span>{{ way.name }}</span>
              <ChanceBand v-if="way.rate.band" :chance="way.rate.band" :to="way.rate.cell.path" :tone="at === data.ways.length - 1 ? 'plain' : ''" />
              <span v-else class="hint">暂无检查结果</span>
              <span class="hint number">{{ way.rate.band ? `${way.rate.cell.part} / ${way.rate.cell.whole}` : '' }}</span>
            </div>
          </section>
        </div>
        <section class="card">
          <div class="by">
            <el-radio-group v-model="filters.by" aria-label="分组">
              <el-radio-button v-for="one in groupings" :key="one.key" :value="one.key">按{{ one.title }}</el-radio-button>
            </el-radio-group>
            <p class="hint">
              色带为 {{ data.bandPercent }}% 置信区间。虚线为判定标准（{{ numberText(data.bar, 0) }}%），取日常检查发现率与 {{ data.worthPercent }}% 中的较高者。
              核查数量足够时，色带全部高于虚线为有成效，全部低于虚线为无成效；产出率的色带全部低于其虚线时，也为无成效。
            </p>
          </div>
          <EmptyState v-if="!lines.length" kind="empty" title="该时段无命中和模型线索" detail="数据核查的命中转为线索，执法人员检查并反馈后，在此按模型统计查实率。" />
          <el-table v-else :data="lines" size="small" row-key="key">
            <TableColumn v-slot="{ row }" :of="lines" :label="grouping?.title" min-width="170">{{ row.name }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="lines" label="判断" width="104"><StateTag v-bind="words.ModelWorth[row.worth]" /></TableColumn>
            <TableColumn v-for="[key, word] in counts" :key="key" v-slot="{ row }" :of="lines" :label="word" width="62" align="right">
              <CellLink :cell="row[key]" />
            </TableColumn>
            <TableColumn v-for="[key, word] in rates" :key="key" v-slot="{ row }" :of="lines" :label="word" min-width="230">
              <ChanceBand v-if="row[key].band" :chance="row[key].band!" :to="row[key].cell.path" :bar="key === 'yield' ? data.worthPercent : data.bar"
                :tone="words.ModelWorth[row.worth].tone" :title="`${row[key].cell.whole} 条中 ${row[key].cell.part} 条查实`" />
              <span v-else class="hint none">无结论</span>
            </TableColumn>
            <TableColumn v-if="grouping?.key === 'model'" v-slot="{ row }" :of="lines" label="调整" width="56">
              <RouterLink v-if="row.hits.rows" :to="{ path: '/model-tuning', query: { along: row.key, from: filters.from, to: filters.to } }">试算</RouterLink>
            </TableColumn>
          </el-table>
          <p v-if="lines.length && grouping?.key === 'model'" class="hint foot gap-above">一条线索计入每个起主要作用的模型，因此各行相加可能多于总数。结论过少时不作判断。</p>
        </section>
      </template>
    </LoadState>
  </div>
</template>

<style scoped>
header, .by { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2) var(--gap-4); } h1 { flex: 1; white-space: nowrap; }
h2, .by { margin-bottom: var(--gap-3); } .none { padding-left: var(--gap-2); }
.top { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(420px, 100%), 1fr)); gap: var(--gap-3); }
dl { display: flex; flex-wrap: wrap; gap: var(--gap-2); margin: 0 0 var(--gap-2); }
dt { font-size: 13px; white-space: nowrap; }
dd { color: var(--ink-3); font-size: var(--text-figure); font-weight: 600; } dd a { text-decoration: none; }
.way { display: grid; grid-template-columns: 9.5em minmax(0, 1fr) 4.5em; align-items: center; min-height: 32px; }
</style>
