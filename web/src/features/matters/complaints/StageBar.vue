<script setup lang="ts">
import { computed } from 'vue'
import { useNow } from '@/ui/useNow'
import { DAY, dateText, dayName, shortText, spanText, toMillis, weekdayOf } from '@/ui/format'
import { dueWord, lastText, type Complaint, type Progress } from './complaint'

/** A timeline of a complaint's steps up to its deadline: when each step was done, or by when it is due. */
const props = defineProps<{ one: Complaint, progress: Progress }>()
const now = useNow()
const MAX_DAYS = 12
/** The percentage of the width that a step's label needs. */
const LABEL_WIDTH = 10
const withoutYear = (text: string) => text.replace(/\d{4}年/, '')

const stages = computed(() => {
  const { one, progress: { task, seen, replyBy } } = props
  const stage = (word: string, done: string | null | undefined, plan: string | null | undefined, note?: string) =>
    ({ word, done: Boolean(done), at: done ?? plan, note: note ?? (done ? shortText(done) : plan ? `${lastText(plan)}前` : '') })
  const waitText = one.acceptedAt && `收到后 ${spanText(toMillis(one.acceptedAt) - toMillis(one.receivedAt))}`
  const visit = seen?.at ?? task?.arrivedAt
  const planText = task?.visitOn ? `定在${dayName(task.visitOn)}` : '日期待定'
  return [
    stage('受理', one.acceptedAt, one.receivedAt, waitText || `${shortText(one.receivedAt)} 收到`),
    stage('到场核查', visit, task?.visitOn && `${task.visitOn} 14:00:00`, visit || one.repliedAt ? undefined : planText),
    stage('反馈', seen && task?.feedbackAt, task?.feedbackBy ?? props.progress.feedbackBy),
    stage('审核并答复', one.repliedAt, replyBy),
  ]
})
// The final deadline. It is null while the complaint has only a deadline for acceptance.
const deadline = computed(() => (props.one.state === 'received' && props.one.dueAt !== props.one.outerDueAt ? null : props.one.dueAt))
const days = computed(() => {
  const { receivedAt, dueAt, repliedAt } = props.one
  if (!dueAt || !deadline.value || toMillis(dueAt) < toMillis(repliedAt ?? now.value)) return []
  const first = toMillis(dateText(receivedAt))
  const count = Math.round((toMillis(dateText(dueAt)) - first) / DAY) + 1
  return count > MAX_DAYS ? [] : Array.from({ length: count }, (_, at) => dateText(first + at * DAY))
})
const positionOf = (time?: string | number | null) =>
  (days.value.length && time ? Math.min(99.5, (toMillis(time) - toMillis(days.value[0]!)) / DAY / days.value.length * 100) : undefined)
const endPosition = computed(() => positionOf(deadline.value) ?? 95)
// If the days are shown, each dot is placed at its time. Its label is shifted to avoid the neighbouring labels.
const places = computed(() => {
  const placed: { dot: number, words: number }[] = []
  for (const [at, stage] of stages.value.entries()) {
    const [before, time] = [placed[at - 1], positionOf(stage.at)]
    const least = before ? before.words + LABEL_WIDTH : 6
    const most = Math.max(endPosition.value, 5.5 * LABEL_WIDTH) - (stages.value.length - at) * LABEL_WIDTH - 2
    const words = days.value.length ? Math.min(Math.max(time ?? least, least), most) : 7 + at * 22
    // A step without a date stays beside the previous step, because further along it would appear to have a date.
    placed.push({ words, dot: Math.max(before?.dot ?? 0, time ?? (before && days.value.length ? before.dot + 1.5 : words)) })
  }
  return placed
})
const isOnTime = computed(() => Boolean(props.one.repliedAt && deadline.value && toMillis(props.one.repliedAt) <= toMillis(deadline.value)))
const dueIndex = computed(() => (props.one.repliedAt ? -1 : stages.value.findIndex(one => !one.done)))
const progressEnd = computed(() => Math.min(places.value[dueIndex.value < 0 ? stages.value.length - 1 : dueIndex.value]!.dot, positionOf(now.value) ?? 100))
</script>

<template>
  <div class="stages" :class="{ dated: days.length, met: isOnTime }">
    <div class="days" aria-hidden="true">
      <span v-for="day in days" :key="day" :class="{ rest: progress.restDays.includes(day) }">
        {{ Number(day.slice(8)) }}日 周{{ '一二三四五六日'[weekdayOf(day) - 1] }}
      </span>
    </div>
    <b class="way" :style="{ left: `${places[0]!.dot}%`, right: `${100 - endPosition}%` }" />
    <b class="way gone" :style="{ left: `${places[0]!.dot}%`, right: `${100 - progressEnd}%` }" />
    <i v-for="(stage, at) in stages" :key="stage.word" class="dot" :class="{ done: stage.done, due: at === dueIndex }"
      :style="{ left: `${places[at]!.dot}%` }" />
    <b v-if="deadline" class="limit" :style="{ left: `${endPosition}%` }" />
    <ol class="unmarked" aria-label="办理进度">
      <li v-for="(stage, at) in stages" :key="stage.word" :class="{ done: stage.done, due: at === dueIndex }" :style="{ left: `${places[at]!.words}%` }">
        <span>{{ stage.word }}</span><small>{{ withoutYear(stage.note) }}</small>
      </li>
      <li v-if="deadline" class="last" :style="{ left: `${Math.max(endPosition, 5.5 * LABEL_WIDTH)}%` }">
        <span>{{ dueWord(one) }}</span><small>{{ withoutYear(lastText(deadline)) }}</small>
      </li>
    </ol>
  </div>
</template>

<style scoped>
.stages { --top: 10px; position: relative; flex: none; height: 70px; background: var(--surface); border: 1px solid var(--line); border-radius: var(--radius); }
.dated { --top: 26px; height: 86px; }
.days { display: flex; height: 100%; }
.days span { flex: 1; padding: 4px 6px; color: var(--ink-3); font-size: 12px; } .days span + span { border-left: 1px solid var(--line); }
.days .rest { background: var(--page); }
.way { position: absolute; top: calc(var(--top) + 6px); border-top: 2px dashed #9fbdb4; } .gone { border-top: 2px solid var(--accent); }
li {
  position: absolute; top: calc(var(--top) + 18px); display: flex; flex-direction: column; align-items: center;
  transform: translateX(-50%); white-space: nowrap;
}
.dot {
  position: absolute; top: var(--top); width: 14px; height: 14px; margin-left: -7px;
  border: 2px solid var(--paused); border-radius: 50%; background: var(--surface);
}
.limit { position: absolute; top: var(--top); bottom: 6px; border-left: 2px dashed var(--overdue); }
li span { font-size: 13px; line-height: 18px; } li small { color: var(--ink-3); font-size: 12px; line-height: 16px; }
.dot.done, .dot.due { border-color: var(--accent); background: var(--accent); } .done span, .due span { font-weight: 600; }
.dot.due { box-shadow: 0 0 0 4px #cfe1db; } .due span { color: var(--accent); }
.last { align-items: flex-end; padding-right: 6px; transform: translateX(-100%); }
.last span { font-weight: 600; } .last span, .last small { color: var(--overdue-text); }
.met .limit { border-color: var(--paused); } .met .last span, .met .last small { color: var(--ink-3); font-weight: 400; }
@media (max-width: 800px) { .stages { display: none; } }
</style>
