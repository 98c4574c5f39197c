<script setup lang="ts">
import { computed, toRefs } from 'vue'
import { download, get } from '@/api/client'
import type { Answer } from '@/api/served'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import DayRange from '@/ui/DayRange.vue'
import LoadState from '@/ui/LoadState.vue'
import { perform } from '@/ui/feedback'
import { useAddress } from '@/ui/useAddress'
import { useLive } from '@/ui/useLive'
import { useFollowingLoad } from '@/ui/useLoad'
import { dayName, monthDays, today } from '@/ui/format'

type Line = Answer<'/api/complaints/monthly'>['lines'][number]

/** 信访举报月报: the complaints received in a month and their outcomes. Every number opens its rows. */
const divisions = useDivisions()
const [first, last] = monthDays(today())
const { from, to } = toRefs(useAddress({ from: first, to: last }))
const month = computed({
  get: () => (from.value && monthDays(from.value).join() === [from.value, to.value].join() ? from.value : undefined),
  set: day => { [from.value, to.value] = monthDays(day ?? today()) },
})
const query = computed(() => ({ from: from.value, to: to.value, ...divisions.scope }))
const load = useFollowingLoad(() => get('/api/complaints/monthly', query.value))
useLive('complaints', () => void load.reload())

const figures = [
  ['received', '收到'], ['accepted', '已受理'], ['replied', '已办结'], ['inTime', '按期办结'], ['overdue', '逾期'], ['proved', '属实'],
] as const
const rowsOf = (line: Line, figure: string) => ({
  path: '/complaints',
  query: {
    from: load.data.value?.from, to: load.data.value?.to, ...line.filter ? { [line.filter]: line.value } : {}, ...figure === 'received' ? {} : { figure },
  },
})
const total = computed(() => load.data.value?.lines[0])
const parts = computed(() => ['区县', '类别', '渠道'].map(part => ({ part, lines: load.data.value?.lines.filter(line => line.part === part) ?? [] })))
const maxReceived = computed(() => Math.max(1, ...load.data.value?.trend.map(one => one.received) ?? []))
const percentOf = (part: number, of: number) => `${of ? part / of * 100 : 0}%`
const monthName = (day: string) => `${day.slice(0, 4)}年${Number(day.slice(5, 7))}月`
</script>

<template>
  <div class="month">
    <header class="in-row gap-below">
      <PageTitle />
      <el-date-picker v-model="month" type="month" format="YYYY年M月" value-format="YYYY-MM-DD" placeholder="选择月份" aria-label="月份" class="pick" />
      <DayRange v-model:from="from" v-model:to="to" />
      <el-button @click="perform(() => download('/api/complaints/monthly/export', query))">导出</el-button>
    </header>
    <LoadState :load="load">
      <template #default="{ data }">
        <div class="top">
          <section v-if="total" class="card">
            <h2>{{ month && data.to === to ? monthName(data.from) : `${dayName(data.from)}至${dayName(data.to)}` }}收到的举报</h2>
            <div class="sums">
              <p v-for="[key, word] in figures" :key="key" :class="{ late: key === 'overdue' && total[key] }">
                <span>{{ word }}</span>
                <RouterLink v-if="!data.unknown" :to="rowsOf(total, key)">{{ total[key] }}</RouterLink><b v-else>无数据</b>
              </p>
            </div>
            <p class="hint">
              按收到日期统计，办理情况截至目前。已办结数包含不予受理和转其他部门的举报，逾期数包含逾期办结的举报；撤回的举报不计入；导入时无期限的举报不计入按期办结和逾期。{{ data.incomplete }}
            </p>
          </section>
          <section class="card">
            <h2>近 12 个月收到 <small class="hint"><i class="key late" />其中逾期</small></h2>
            <ol class="trend">
              <li v-for="one in data.trend" :key="one.from" :class="{ on: one.from === month }">
                <button v-if="one.unknown" type="button" :aria-label="`${monthName(one.from)}无数据`" @click="month = one.from">
                  <span class="unknown">无数据</span>
                </button>
                <button v-else type="button" :aria-label="`${monthName(one.from)}收到 ${one.received} 件，逾期 ${one.overdue} 件`" @click="month = one.from">
                  <span v-if="one.partial">不全</span><span>{{ one.received }}</span>
                  <i :style="{ height: `${one.received / maxReceived * 68}px` }"><i class="late"
                    :style="{ height: percentOf(one.overdue, one.received) }" /></i>
                </button>
                <small>{{ Number(one.from.slice(5, 7)) }}月</small>
              </li>
            </ol>
          </section>
        </div>
        <section v-if="total?.received" class="card">
          <table class="ruled">
            <tbody v-for="{ part, lines } in parts" :key="part">
              <tr class="head"><th>按{{ part }}</th><th class="bar">占收到的比例</th><th v-for="[key, word] in figures" :key="key" class="count">{{ word }}</th></tr>
              <tr v-for="line in lines" :key="line.name">
                <th scope="row">{{ line.name }}</th>
                <td class="bar">
                  <i :style="{ width: percentOf(line.received * 0.85, total.received) }" />{{ Math.round(line.received / total.received * 100) }}%
                </td>
                <td v-for="[key] in figures" :key="key" class="count" :class="{ late: key === 'overdue' && line[key] }">
                  <RouterLink v-if="line[key]" :to="rowsOf(line, key)">{{ line[key] }}</RouterLink><span v-else class="hint">0</span>
                </td>
              </tr>
            </tbody>
          </table>
        </section>
        <p v-else-if="!data.unknown" class="card hint">{{ data.incomplete ? '有数据的时间内' : '这段时间' }}未收到举报。</p>
      </template>
    </LoadState>
  </div>
</template>

<style scoped>
h1 { flex: 1; }
header :deep(.pick) { width: 140px; }
.top { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: var(--gap-3); margin-bottom: var(--gap-3); }
.sums { display: flex; justify-content: space-between; margin: var(--gap-4) 0; }
.sums p { display: flex; flex-direction: column; color: var(--ink-2); } .sums a { font-size: var(--text-figure); font-weight: 600; }
.late a { color: var(--overdue-text); } i.late { background: var(--overdue); }
h2 small { margin-left: var(--gap-3); font-weight: 400; } .key { display: inline-block; width: 10px; height: 10px; margin-right: 4px; }
.trend { display: flex; margin: var(--gap-2) 0 0; padding: 0; list-style: none; } .trend li { flex: 1; min-width: 0; text-align: center; }
.trend button {
  display: flex; flex-direction: column; align-items: center; justify-content: flex-end; width: 100%; height: 106px; padding: 0;
  border: 0; border-bottom: 1px solid var(--ink-3); background: none; color: var(--ink-2); font-size: 12px; cursor: pointer;
}
.trend button > i { display: flex; flex-direction: column; justify-content: flex-end; width: 60%; background: #9fbdb4; }
.on button > i { background: var(--accent); } .trend small { color: var(--ink-3); font-size: 12px; } .on small { color: var(--ink); font-weight: 600; }
.unknown { padding-bottom: 4px; writing-mode: vertical-rl; }
.head th { background: var(--page); color: var(--ink-2); font-weight: 600; } .count { width: 9%; text-align: right; }
.bar { width: 30%; color: var(--ink-3); } .bar i { display: inline-block; height: 10px; margin-right: 6px; background: var(--accent); }
@media (max-width: 1100px) { .top { grid-template-columns: minmax(0, 1fr); } }
</style>
