<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { dayName, minuteText, paperDate, plainText, shortNumber, shortText, unitText } from '@/ui/format'
import DoubtForm from './DoubtForm.vue'
import ThirtyDays from './ThirtyDays.vue'

/** The public page of one enterprise: its current emissions, the last thirty days, the year, and the enforcement record. Each figure is shown with its date. */
const id = String(useRoute().params.id)
const load = useLoad(() => get(`/api/public/sources/${id}`))
const isFormOpen = ref(false)
const exceededDays = computed(() => load.data.value?.figures.days.filter(day => day.state === 'over') ?? [])
const namedDays = computed(() => exceededDays.value.slice(-3).map(day => dayName(day.day)).join('、'))
const barWidth = (value: number, limit: number) => `${Math.min(100, value / limit * 80)}%`
/** The figures of the page that a reader can dispute. */
const figures = computed(() => [
  ...exceededDays.value.map(day => `${day.day} 超出限值的记录`).reverse(),
  ...load.data.value?.figures.outlets.map(outlet => `${outlet.name} ${outlet.at ? minuteText(outlet.at) : ''}`.trim()) ?? [],
  '近 30 天',
  ...load.data.value?.figures.year.map(row => `今年排放量 ${row.name}`) ?? [],
])
</script>

<template>
  <LoadState :load="load" :rows="10">
    <template #default="{ data }">
      <header class="in-row-wide to-ends gap-below">
        <div><h1>{{ plainText(data.name) }}</h1><p>{{ data.industryName }}，{{ plainText(data.address) || data.divisionName }}</p></div>
        <RouterLink class="follow" :to="`/sources/${id}/follow`">关注该企业</RouterLink>
      </header>
      <section v-if="exceededDays.length" class="over">
        <div>
          <h2>{{ namedDays }}{{ exceededDays.length > 3 ? `等 ${exceededDays.length} 天` : '' }}的监测结果超出限值</h2>
          <p>{{ dayName(exceededDays.at(-1)!.day) }}：{{ exceededDays.at(-1)!.say }}。数据来自企业自动监测，是否违法以核查结果为准。</p>
        </div>
      </section>
      <div class="two">
        <div>
          <section v-for="outlet in data.figures.outlets" :key="outlet.name">
            <div class="title">
              <h2>{{ plainText(outlet.name) }}</h2>
              <span>{{ outlet.at ? `${shortText(outlet.at)} 起的小时均值，未经审核` : '近 24 小时无数据' }}</span>
            </div>
            <ul v-if="outlet.values.length" class="values unmarked">
              <li v-for="value in outlet.values" :key="value.name">
                <span>{{ value.name }}</span>
                <b v-if="value.value !== null">{{ shortNumber(value.value) }}</b><b v-else class="word" :title="'该数值不计入'">{{ value.word ?? '未上传' }}</b>
                <span v-if="value.limit && value.lower === null && value.value !== null" class="bar" role="img"
                  :aria-label="`限值的 ${Math.round(Number(value.value) / Number(value.limit) * 100)}%`">
                  <i :class="{ high: Number(value.value) > Number(value.limit) }"
                    :style="{ width: barWidth(Number(value.value), Number(value.limit)) }" /><em />
                </span>
                <span v-else class="bar" />
                <span>
                  限值 {{ value.lower === null ? '' : `${shortNumber(value.lower)} 至 ` }}{{ shortNumber(value.limit ?? 0) }}
                  <small>{{ unitText(value.unit) }}</small>
                </span>
              </li>
            </ul>
            <p v-if="outlet.note" class="none">{{ outlet.note }}</p>
          </section>
          <section>
            <div class="title"><h2>近 30 天</h2></div>
            <ThirtyDays :days="data.figures.days" />
          </section>
        </div>
        <aside>
          <section>
            <div class="title"><h2>监管记录</h2></div>
            <p v-if="!data.events.length" class="none">暂无公开的处罚、黄红牌和信用评价。</p>
            <dl v-for="(line, at) in data.events" :key="at">
              <dt>{{ paperDate(line.on) }}</dt>
              <dd><b>{{ plainText(line.title) }}</b><br>{{ plainText(line.say) }} <RouterLink v-if="line.path" :to="line.path">查看</RouterLink></dd>
            </dl>
          </section>
          <section>
            <div class="title"><h2>本年累计排放量</h2><span v-if="data.figures.yearUntil">截至 {{ paperDate(data.figures.yearUntil) }}</span></div>
            <p v-if="!data.figures.year.length" class="none">未核定许可排放量，或今年暂无数据。</p>
            <div v-for="row in data.figures.year" :key="row.name" class="year">
              <p><b>{{ shortNumber(row.tonnes) }}</b> 吨{{ row.name }}{{ row.incomplete ? '（数据不全）' : '' }}，许可 {{ shortNumber(row.permit) }} 吨</p>
              <span class="bar">
                <i :class="{ high: Number(row.tonnes) > Number(row.permit) }" :style="{ width: barWidth(Number(row.tonnes), Number(row.permit)) }" /><em />
              </span>
            </div>
          </section>
        </aside>
      </div>
      <p class="none">如对本页数据有疑问，可申请核对：<button type="button" class="as-link" @click="isFormOpen = true">数据纠错</button></p>
      <DoubtForm v-model:open="isFormOpen" :enterprise="id" :figures="figures" />
    </template>
  </LoadState>
</template>

<style scoped>
h1 { font-size: 28px; overflow-wrap: anywhere; } header p { color: var(--ink-2); font-size: 15px; }
.follow { padding: 9px 18px; border: 2px solid var(--accent); border-radius: var(--radius); font-weight: 600; }
.over {
  display: flex; flex-wrap: wrap; justify-content: space-between; gap: var(--gap-2); padding: var(--gap-4);
  border-left: 5px solid var(--overdue); background: #fbeeec;
}
.over h2 { color: var(--overdue-text); font-size: 20px; }
.two { display: grid; grid-template-columns: minmax(0, 8fr) minmax(0, 5fr); gap: var(--gap-6) 64px; }
section { margin-top: var(--gap-6); }
.title { display: flex; flex-wrap: wrap; justify-content: space-between; align-items: baseline; gap: 2px var(--gap-3); }
.title { padding-bottom: 8px; border-bottom: 1px solid var(--line); }
.title span { color: var(--ink-2); font-size: 13px; } h2 { font-size: 18px; }
.values li { display: grid; grid-template-columns: 84px 78px minmax(60px, 1fr) 124px; align-items: center; gap: var(--gap-3); padding: 10px 0; }
.values li { border-bottom: 1px solid var(--line); }
.values b { font-size: 22px; text-align: right; } .values .word { font-size: 14px; font-weight: 400; color: var(--ink-2); }
.values li > :last-child { text-align: right; color: var(--ink-2); } small { font-size: 12px; }
.bar { position: relative; display: block; height: 10px; background: #e3e9e6; }
.bar:empty { background: none; }
.bar i { display: block; height: 100%; background: var(--accent); } .bar .high { background: var(--overdue); }
.bar em { position: absolute; left: 80%; top: -3px; bottom: -3px; border-left: 2px dashed var(--overdue); }
dl { display: grid; grid-template-columns: 92px 1fr; gap: var(--gap-2); padding: 10px 0; border-bottom: 1px solid var(--line); }
.year { padding: var(--gap-2) 0; } .year b { font-size: 22px; }
.none { padding: var(--gap-3) 0; color: var(--ink-2); }
@media (max-width: 860px) { .two { grid-template-columns: minmax(0, 1fr); } }
@media (max-width: 480px) { .values li { grid-template-columns: 74px 64px 1fr; } .values li > :last-child { grid-column: 1 / -1; text-align: left; } }
</style>
