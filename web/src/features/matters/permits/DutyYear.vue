<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { DAY, dayName, dayText, plainText, toMillis } from '@/ui/format'
import DueActs from './DueActs.vue'
import { unsettled, type Due, type Gap } from './permit'

/** The obligations of a permit on a scale of months, most urgent first. Each row describes its most urgent deadline until the user clicks another mark. */
const props = defineProps<{ permit: Schemas['ShowPermitView'], gaps: readonly Gap[] }>()
const emit = defineEmits<{ report: [period: string], changed: [] }>()
const session = useSession()

const [BEFORE, MONTHS] = [11, 14]
const monthOf = (day: string) => Number(day.slice(0, 4)) * 12 + Number(day.slice(5, 7)) - 1
const firstMonth = computed(() => monthOf(props.permit.today) - BEFORE)
const percentOf = (day: string) => (monthOf(day) - firstMonth.value + (Number(day.slice(8)) - 0.5) / 31) / MONTHS * 100
const isOnScale = (day: string) => percentOf(day) > 0 && percentOf(day) < 100
const daysTo = (day: string) => Math.round((toMillis(`${day}T00:00:00+08:00`) - toMillis(`${props.permit.today}T00:00:00+08:00`)) / DAY)

const exceededWeeks = useLoad(async () => {
  const from = `${Math.floor(firstMonth.value / 12)}-${String(firstMonth.value % 12 + 1).padStart(2, '0')}-01`
  const weeks = session.may('readVerdicts') ? await get('/api/verdicts/weeks', { enterpriseId: props.permit.id, from }) : []
  return weeks.filter(week => week.exceeded > 0)
})

const urgency = ['missed', 'doubted', 'soon', 'claimed', 'unknown', 'later', 'late', 'done', 'waived']
// A deadline in the coming weeks ranks above an old deadline that nobody has checked.
const rankOf = ({ due, look }: { due: Due, look: string }) => urgency.indexOf(look === 'later' && daysTo(due.dueOn) <= 30 ? 'soon' : look)
const legend = { done: '已完成', later: '未到期', unknown: '未核对', doubted: '需关注', missed: '逾期未完成' }
const pickedDueId = ref('')
const rows = computed(() => props.permit.duties.filter(duty => duty.dues.length).map(duty => {
  const report = duty.kind === '执行报告'
  const marks = duty.dues.map(due => ({ due, look: report && props.gaps.some(gap => gap.period === due.period && unsettled(gap)) ? 'doubted' : due.state }))
  const urgentMark = marks.filter(mark => mark.due.current || mark.look === 'doubted').sort((a, b) => rankOf(a) - rankOf(b))[0]!
  return {
    duty, report, rank: rankOf(urgentMark), marks: marks.filter(mark => isOnScale(mark.due.dueOn)),
    ...marks.find(mark => mark.due.id === pickedDueId.value) ?? urgentMark,
  }
}).sort((a, b) => a.rank - b.rank))
const undatedDuties = computed(() => props.permit.duties.filter(duty => !duty.dues.length && duty.kind !== '执行报告'))

function describeDue(due: Due) {
  const days = daysTo(due.dueOn)
  if (due.state === 'missed') return `逾期 ${-days} 天`
  return (due.state === 'soon' || due.state === 'later') && days <= 60 ? (days ? `剩 ${days} 天` : '今天到期') : words.PermitDueState[due.state].word
}
</script>

<template>
  <section class="card duties" aria-label="许可证规定的义务">
    <header>
      <h2>许可证规定的义务 <small>按紧急程度排序；点击圆点查看当期情况</small></h2>
      <p class="legend"><span v-for="(word, look) in legend" :key="look"><i :class="look" />{{ word }}</span></p>
    </header>
    <div class="row top">
      <span>状态</span><span>事项</span><span>期限和情况</span>
      <span class="year months">
        <span v-for="at in MONTHS" :key="at" class="grow" :class="{ now: at === BEFORE + 1 }">{{ (firstMonth + at - 1) % 12 + 1 }}月</span>
      </span>
    </div>
    <div v-if="exceededWeeks.data.value?.length" class="row">
      <span><StateTag word="有超标" tone="bad" /></span><b>不超过排放限值</b>
      <span>自动监测有 {{ exceededWeeks.data.value.length }} 周出现超标</span>
      <span class="year">
        <span v-for="week in exceededWeeks.data.value" :key="week.from" class="week" :style="{ left: `${percentOf(week.from)}%` }"
          :title="`${dayName(week.from)}起的一周`" />
        <span class="today" :style="{ left: `${percentOf(permit.today)}%` }" />
      </span>
      <RouterLink class="acts" :to="`/sources/${permit.id}`">查看档案 ›</RouterLink>
    </div>
    <div v-for="{ duty, due, look, marks, report } in rows" :key="duty.key" class="row">
      <span>
        <StateTag v-if="look === 'doubted'" word="报告存疑" tone="near" />
        <StateTag v-else :word="describeDue(due)" :tone="words.PermitDueState[due.state].tone" />
      </span>
      <b :title="duty.article">{{ plainText(duty.name) }}</b>
      <span>
        {{ due.period ? `${due.period}：` : '' }}{{ dayText(due.dueOn) }}前
        <small>{{ plainText(due.remark) || duty.origin }}{{ due.remindedOn ? `；${dayName(due.remindedOn)}已提醒` : '' }}</small>
      </span>
      <span class="year">
        <span class="today" :style="{ left: `${percentOf(permit.today)}%` }" />
        <button v-for="mark in marks" :key="mark.due.id" type="button" :style="{ left: `${percentOf(mark.due.dueOn)}%` }" :aria-pressed="mark.due.id === due.id"
          :title="`${mark.due.title}：${describeDue(mark.due)}`" :aria-label="`${mark.due.title}：${describeDue(mark.due)}`" @click="pickedDueId = mark.due.id">
          <i :class="mark.look" />
        </button>
      </span>
      <span class="acts no-print">
        <el-button v-if="report && due.onFile && session.may('readClues')" link type="primary" @click="emit('report', due.period ?? '')">查看报告</el-button>
        <DueActs :rows="[due]" link @done="emit('changed')" />
      </span>
    </div>
    <p v-if="undatedDuties.length" class="rest hint">
      无到期日、需在检查时核对的事项：<span v-for="(duty, at) in undatedDuties" :key="duty.key" :title="duty.article">{{ at ? '、' : '' }}{{ plainText(duty.name) }}</span>
    </p>
  </section>
</template>

<style scoped>
.duties { padding: 0; }
header { display: flex; flex-wrap: wrap; justify-content: space-between; align-items: center; padding: var(--gap-2) var(--gap-4); }
small { color: var(--ink-2); font-size: 12px; font-weight: 400; }
.legend span { margin-left: var(--gap-3); color: var(--ink-2); font-size: 12px; white-space: nowrap; }
.legend i { margin-right: 5px; }
.row {
  display: grid; grid-template-columns: 96px 136px 240px minmax(0, 1fr) 156px; gap: 0 var(--gap-2); align-items: center; min-height: 40px;
  padding: 0 var(--gap-4); border-top: 1px solid var(--line); font-size: var(--text-table); line-height: 1.35; overflow-wrap: anywhere;
}
.row small { display: block; }
.top { min-height: 28px; background: var(--page); color: var(--ink-2); }
.year { position: relative; align-self: stretch; }
.months { display: flex; align-items: center; font-size: 12px; text-align: center; white-space: nowrap; }
.now { border-radius: var(--radius); background: var(--ink); color: var(--surface); }
.today { position: absolute; top: -1px; bottom: 0; border-left: 1px solid var(--ink); }
.week { position: absolute; top: calc(50% - 3px); width: 1.7%; height: 6px; background: var(--overdue); }
.year button {
  position: absolute; top: 50%; width: 24px; height: 24px; margin: -12px; padding: 0; border: 0; border-radius: 50%; background: none; line-height: 0;
  cursor: pointer;
}
.year [aria-pressed=true] { background: var(--accent-soft); }
i { display: inline-block; width: 10px; height: 10px; border-radius: 50%; background: var(--el-color-primary-light-3); }
i.later, i.soon { border: 2px solid var(--ink-2); background: var(--surface); }
i.unknown, i.claimed { border: 1px dashed var(--ink-3); background: var(--line); }
i.waived { height: 2px; background: var(--paused); }
i.doubted, i.late { width: 12px; height: 12px; background: var(--near); }
i.missed { border-radius: 0; background: var(--overdue); transform: rotate(45deg); }
.acts { text-align: right; }
.acts :deep(.el-button) { margin-left: 6px; font-size: var(--text-table); }
.rest { padding: 6px var(--gap-4); border-top: 1px solid var(--line); }
@media (max-width: 1200px) {
  .row { grid-template-columns: minmax(0, 3fr) minmax(0, 2fr); padding: var(--gap-2) var(--gap-4); }
  .row b { order: -1; } .row > :first-child { text-align: right; }
  .year, .top, .legend, h2 small { display: none; }
}
</style>
