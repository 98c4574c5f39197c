<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import EmptyState from '@/ui/EmptyState.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { numberText, plainText, shortText } from '@/ui/format'

type County = Schemas['CountyScoresCounty']

/** A score sheet: the ranking as stacked bars, a table of figures, and a drawer with the records behind each figure. */
const props = defineProps<{ sheet: Schemas['CountyScores'] }>()
const scoredCounties = computed(() => props.sheet.counties.filter(county => county.points !== null))
const colour = (at: number) => ({ background: `var(--series-${at + 1})` })
const nameOf = (at: number) => words.AppraisalMeasure[props.sheet.indicators[at]!.measure].word

const opened = shallowRef<{ county: County, at: number, figure: County['figures'][number] }>()
const isDrawerOpen = ref(false)
function showFigure(county: County, at: number) { [opened.value, isDrawerOpen.value] = [{ county, at, figure: county.figures[at]! }, true] }
</script>

<template>
  <div class="sheet in-column">
    <p class="hint">
      数据截至 {{ shortText(sheet.at) }}。依据：<RouterLink :to="`/rules/${sheet.digest}`">{{ sheet.source }}</RouterLink>
      <b v-if="sheet.exampleOnly" class="example">权重为示例，正式使用前请替换为本市的评估办法。</b>
    </p>
    <figure v-if="scoredCounties.length">
      <figcaption><span v-for="(_, at) in sheet.indicators" :key="at"><i :style="colour(at)" /> {{ nameOf(at) }}</span></figcaption>
      <div v-for="county in scoredCounties" :key="county.division" class="bar">
        <span>{{ county.rank }} {{ county.name }}</span>
        <span class="track" aria-hidden="true">
          <i v-for="(figure, at) in county.figures" :key="at" :style="{ ...colour(at), width: `${figure.points ?? 0}%` }" />
        </span>
        <b class="number">{{ county.points?.toFixed(1) }}</b>
      </div>
    </figure>
    <EmptyState v-else kind="empty" title="暂无可计分的区县" detail="批准各区县的监测方案，揭晓盲样考核，反馈质量核查后，在此按数据计分排名。" />
    <el-table v-if="sheet.counties.length" :data="sheet.counties" size="small">
      <TableColumn v-slot="{ row }" :of="sheet.counties" label="名次" width="70">{{ row.rank ?? '不排名' }}</TableColumn>
      <TableColumn v-slot="{ row }" :of="sheet.counties" label="区县">{{ row.name }}</TableColumn>
      <TableColumn v-slot="{ row }" :of="sheet.counties" label="得分" align="right">
        <b v-if="row.points !== null">{{ row.points.toFixed(1) }}</b><span v-else class="hint">数据不足</span>
      </TableColumn>
      <TableColumn v-for="(indicator, at) in sheet.indicators" :key="at" v-slot="{ row }" :of="sheet.counties" :label="`${nameOf(at)}（${indicator.weight}）`"
        align="right" min-width="150">
        <span v-if="row.figures[at]!.percent === null" class="hint">无数据</span>
        <button v-else type="button" class="as-link" @click="showFigure(row, at)">{{ row.figures[at]!.percent?.toFixed(1) }}%</button>
      </TableColumn>
    </el-table>
    <div class="hint">
      <p v-for="(indicator, at) in sheet.indicators" :key="at">
        <b>{{ nameOf(at) }}</b>（权重{{ indicator.weight }}，满分线{{ indicator.full }}%）：{{ indicator.definition }}
      </p>
      <p><b>计分</b>：{{ sheet.method }}</p>
    </div>
    <el-drawer v-model="isDrawerOpen" :title="opened && `${opened.county.name} ${nameOf(opened.at)} ${opened.figure.percent}%`"
      size="min(640px, 96vw)" append-to-body>
      <template v-if="opened">
        <p class="hint">{{ sheet.indicators[opened.at]!.definition }}{{ opened.figure.points === null ? '' : `该项得${opened.figure.points}分。` }}</p>
        <el-table :data="opened.figure.rows" size="small">
          <TableColumn v-slot="{ row }" :of="opened.figure.rows" label="记录" min-width="140">
            <RouterLink :to="row.path" @click="isDrawerOpen = false">{{ plainText(row.title) }}</RouterLink>
          </TableColumn>
          <TableColumn v-slot="{ row }" :of="opened.figure.rows" label="说明" min-width="220">{{ plainText(row.note) }}</TableColumn>
          <TableColumn v-slot="{ row }" :of="opened.figure.rows" label="实有 / 应有" align="right" min-width="120">
            {{ numberText(row.part) }} / {{ numberText(row.whole) }}
          </TableColumn>
        </el-table>
      </template>
    </el-drawer>
  </div>
</template>

<style scoped>
.example { margin-left: var(--gap-2); color: var(--near-text); font-weight: 400; }
figcaption { display: flex; flex-wrap: wrap; justify-content: flex-end; gap: 0 var(--gap-4); margin-bottom: var(--gap-1); font-size: 13px; }
figcaption i { display: inline-block; width: 10px; height: 10px; }
.bar { display: grid; grid-template-columns: 7em minmax(0, 1fr) 3em; align-items: center; gap: var(--gap-2); padding: var(--gap-1) 0; }
.track { display: flex; height: 20px; background: var(--page); }
.track i { box-shadow: inset -1px 0 var(--surface); print-color-adjust: exact; }
</style>
