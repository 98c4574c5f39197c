<script setup lang="ts">
import { computed, ref } from 'vue'
import { get, queryText } from '@/api/client'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import ListLead from '@/ui/list/ListLead.vue'
import DayRange from '@/ui/DayRange.vue'
import LoadState from '@/ui/LoadState.vue'
import { usualDays } from '@/ui/periods'
import { useFollowingLoad } from '@/ui/useLoad'
import { hoursText, today } from '@/ui/format'

/** 三监联动 for a period: each step's duration compared with its time limit, how quickly officers respond to an alarm, and the results. */
const divisions = useDivisions()
const from = ref<string | undefined>(usualDays().from)
const to = ref<string | undefined>(today())
const query = computed(() => ({ from: from.value, to: to.value, division: divisions.scope.division }))
const load = useFollowingLoad(() => get('/api/linkage', query.value))
const lateSteps = computed(() => load.data.value?.steps.filter(step => step.late).map(step => `${step.waitsFor}超时 ${step.late} 件`).join('，'))
const maxHours = computed(() => Math.max(1, ...load.data.value?.steps.flatMap(step => [step.median, step.limit]) ?? []))
</script>

<template>
  <div class="card page">
    <header class="in-row-wide">
      <PageTitle /><DayRange v-model:from="from" v-model:to="to" />
      <a class="el-button at-end" :href="`/api/linkage/summary${queryText(query)}`">下载工作总结</a>
    </header>
    <LoadState :load="load">
      <template #default="{ data }">
        <p v-if="!data.tasks" class="hint">该时段无任务记录。在<RouterLink to="/tasks">检查任务</RouterLink>派发后，在此统计各环节的用时。</p>
        <template v-else>
          <ListLead v-if="data.steps.length" class="bare" :says="`${lateSteps || '各环节均未超时'}。统计范围为监管、监测和监察发起的任务。`" />
          <div class="figures">
            <p><b>{{ data.tasks }}</b> 发起任务</p><p><b>{{ data.ended }}</b> 办结</p><p><b>{{ data.visited }}</b> 到现场</p><p><b>{{ data.found }}</b> 查实</p>
            <p><b>{{ data.reworked }}</b> 返工</p><p v-if="data.outreach"><b>{{ data.outreach }}</b> 普法人次</p>
          </div>
          <p v-if="data.imported" class="hint">其中 {{ data.imported }} 件为导入的历史检查，无各环节时间，不计入用时统计。</p>
          <section v-if="data.quick.alarms" class="quick">
            <h2 class="subheading">报警至派发</h2>
            <p>{{ data.quick.alarms }} 件由自动监测报警引起，{{ data.quick.inTime }} 件在 {{ hoursText(data.quick.limitHours) }}内发起任务。
              一般 {{ hoursText(data.quick.taskMedian ?? 0) }}发起{{ data.quick.gateMedian === null ? '，尚无人员到场' : `，${hoursText(data.quick.gateMedian)}到现场` }}。</p>
          </section>
          <h2 class="subheading">各环节用时</h2>
          <p v-if="!data.steps.length" class="hint">暂无已完成的环节。</p>
          <table v-else class="ruled">
            <thead><tr><th>环节</th><th class="wide">用时中位数，竖线为时限</th><th>中位数</th><th>时限</th><th>件数</th><th>超时</th></tr></thead>
            <tbody><tr v-for="step in data.steps" :key="step.state">
              <td>{{ step.waitsFor }}</td>
              <td><span class="bar" role="img" :aria-label="`一般 ${step.median} 小时，时限 ${step.limit} 小时`">
                <i :class="{ late: step.median > step.limit }" :style="{ width: `${step.median / maxHours * 100}%` }" /><em
                  :style="{ left: `${step.limit / maxHours * 100}%` }" /></span></td>
              <td>{{ hoursText(step.median) }}</td><td>{{ hoursText(step.limit) }}</td><td>{{ step.count }}</td><td
                :class="{ many: step.late }">{{ step.late }}</td>
            </tr></tbody>
          </table>
          <div class="two">
            <table v-for="[title, rows] in ([['区县', data.counties], ['环境要素', data.elements]] as const)" :key="title" class="ruled">
              <thead><tr><th>{{ title }}</th><th>任务</th><th>办结</th><th>查实</th></tr></thead>
              <tbody><tr v-for="row in rows" :key="row.name"><td>{{ row.name }}</td><td>{{ row.tasks }}</td><td>{{ row.ended }}</td>
                <td>{{ row.found }}</td></tr></tbody>
            </table>
          </div>
        </template>
      </template>
    </LoadState>
  </div>
</template>

<style scoped>
.page { padding: var(--gap-4); }
.figures { display: flex; flex-wrap: wrap; gap: var(--gap-6); margin-top: var(--gap-4); }
.figures p { color: var(--ink-2); } .figures b { color: var(--ink); font-size: 26px; }
th, td { white-space: nowrap; }
.wide { width: 42%; } .bar { position: relative; display: block; height: 14px; background: var(--page); }
.bar i { display: block; height: 100%; background: var(--accent); } .bar .late { background: var(--overdue); }
.bar em { position: absolute; top: -3px; width: 2px; height: 20px; background: var(--ink); } .many { color: var(--overdue-text); font-weight: 600; }
.two { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: var(--gap-6); align-items: start; margin-top: var(--gap-6); }
@media (max-width: 800px) { .two { grid-template-columns: minmax(0, 1fr); } }
</style>
