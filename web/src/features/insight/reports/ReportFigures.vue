<script setup lang="ts">
import { computed } from 'vue'
import DateTimeText from '@/ui/DateTimeText.vue'
import FigureLink from '@/ui/FigureLink.vue'
import { plainText } from '@/ui/format'
import { rateText, type ReportView } from './report'

/** The figures on which a report was based, as counted at that time. Each figure opens its current rows. */
const props = defineProps<{ figures: ReportView['figures'], counted: ReportView['counted'], at: string }>()
const orders = computed(() => props.counted.orders.filter(one => one.figures.some(figure => figure.value)))
const maxExceeded = computed(() => Math.max(1, ...props.figures.days.map(day => day.exceeded)))
</script>

<template>
  <p class="hint">统计于 <DateTimeText :value="at" />；点击数字查看当前清单。</p>
  <dl class="sums">
    <div v-for="one in counted.sums" :key="one.title">
      <dt class="small-text">{{ one.title }}</dt>
      <dd v-if="figures.nothingArrived && one.title.endsWith('超标')">没有数据</dd>
      <dd v-else><FigureLink :figure="one" /> {{ one.unit }}</dd>
    </div>
    <div><dt class="small-text">断线时长</dt><dd>{{ figures.silentHours }} 小时</dd></div>
  </dl>
  <template v-if="figures.days.length > 1 && !figures.nothingArrived">
    <h3 class="subheading">逐日超标次数</h3>
    <div class="bars" role="img" :aria-label="figures.days.map(day => `${day.day} ${day.nothingArrived ? '没有数据' : `${day.exceeded} 次`}`).join('，')">
      <i v-for="day in figures.days" :key="day.day" :style="{ height: `${(day.exceeded / maxExceeded) * 100}%` }"
        :title="`${day.day}：${day.nothingArrived ? '没有数据' : `超标 ${day.exceeded} 次`}，下发督办 ${day.issued} 件`" />
    </div>
    <p v-if="figures.days.some(day => day.nothingArrived)" class="hint">
      其中 {{ figures.days.filter(day => day.nothingArrived).length }} 天未收到数据，无法判断是否超标。
    </p>
    <p class="hint ends"><span>{{ figures.days[0]?.day }}</span><span>{{ figures.days[figures.days.length - 1]?.day }}</span></p>
  </template>
  <template v-if="orders.length">
    <h3 class="subheading">电子督办</h3>
    <table class="ruled">
      <thead>
        <tr>
          <th scope="col">分组</th>
          <th v-for="one in orders[0]!.figures" :key="one.title" scope="col" :title="one.definition">{{ one.title }}</th>
          <th scope="col">反馈率</th>
          <th scope="col">按期率</th>
          <th scope="col">处理率</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(row, index) in orders" :key="index">
          <td>{{ row.name }}</td>
          <td v-for="one in row.figures" :key="one.title"><FigureLink :figure="one" /></td>
          <td>{{ rateText(row.answeredRate) }}</td>
          <td>{{ rateText(row.onTimeRate) }}</td>
          <td>{{ rateText(row.closedRate) }}</td>
        </tr>
      </tbody>
    </table>
  </template>
  <template v-if="figures.enterprises.length">
    <h3 class="subheading">超标企业（{{ figures.enterprises.length }} 家）</h3>
    <table class="ruled">
      <thead>
        <tr>
          <th scope="col">企业</th>
          <th scope="col">区县</th>
          <th scope="col">因子</th>
          <th scope="col">小时（次）</th>
          <th scope="col">按日（天次）</th>
          <th scope="col">最高倍数</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="one in figures.enterprises" :key="one.id">
          <td><RouterLink :to="`/sources/${one.id}`">{{ plainText(one.name) }}</RouterLink></td>
          <td>{{ one.divisionName }}</td>
          <td>{{ one.factors.join('、') }}</td>
          <td>{{ one.hours }}</td>
          <td>{{ one.days }}</td>
          <td>{{ one.mostMultiple ?? '不适用' }}</td>
        </tr>
      </tbody>
    </table>
  </template>
</template>

<style scoped>
.sums { display: flex; flex-wrap: wrap; gap: var(--gap-4); margin: 0 0 var(--gap-3); }
.sums dd { font-size: 17px; font-weight: 600; font-variant-numeric: tabular-nums; }
.bars { display: flex; align-items: flex-end; gap: 2px; height: 90px; border-bottom: 1px solid var(--line); }
.bars i { flex: 1; min-height: 1px; background: #c0392b; }
.ends { display: flex; justify-content: space-between; }
th { white-space: nowrap; }
</style>
