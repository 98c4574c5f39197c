<script setup lang="ts">
import { computed } from 'vue'
import { useNow } from '@/ui/useNow'
import { DAY, dateText, dayName, shortText, spanText, toMillis, weekdayOf } from '@/ui/format'
import { dueWord, lastText, type Complaint, type Progress } from './complaint'

/** The steps of a complaint over the days up to its last one: when each was done, or by when it is to be. */
const props = defineProps<{ one: Complaint, progress: Progress }>()
const now = useNow()
const MOST_DAYS = 12
/** Per cent of the width that the words of a step need. */
const ROOM = 10
const brief = (text: string) => text.replace(/\d{4}年/, '')

const stages = computed(() => {
  const { one, progress: { task, seen, replyBy } } = props
  const stage = (word: string, done: string | null | undefined, plan: string | null | undefined, note?: string) =>
    ({ word, done: Boolean(done), at: done ?? plan, note: note ?? (done ? shortText(done) : plan ? `${lastText(plan)}前` : '') })
  const waited = one.acceptedAt && `收到后 ${spanText(toMillis(one.acceptedAt) - toMillis(one.receivedAt))}`
  const visit = seen?.at ?? task?.arrivedAt
  const planned = task?.visitOn ? `定在${dayName(task.visitOn)}` : '日期待定'
  return [
    stage('受理', one.acceptedAt, one.receivedAt, waited || `${shortText(one.receivedAt)} 收到`),
    stage('到场核查', visit, task?.visitOn && `${task.visitOn} 14:00:00`, visit || one.repliedAt ? undefined : planned),
    stage('反馈', seen && task?.feedbackAt, task?.feedbackBy ?? props.progress.feedbackBy),
    stage('审核并答复', one.repliedAt, replyBy),
  ]
})
// A complaint that only has a day to be accepted by has none yet for its end.
const last = computed(() => (props.one.state === 'received' && props.one.dueAt !== props.one.outerDueAt ? null : props.one.dueAt))
const days = computed(() => {
  const { receivedAt, dueAt, repliedAt } = props.one
  if (!dueAt || !last.value || toMillis(dueAt) < toMillis(repliedAt ?? now.value)) return []
  const first = toMillis(dateText(receivedAt))
  const count = Math.round((toMillis(dateText(dueAt)) - first) / DAY) + 1
  return count > MOST_DAYS ? [] : Array.from({ length: count }, (_, at) => dateText(first + at * DAY))
})
const byTime = (time?: string | number | null) =>
  (days.value.length && time ? Math.min(99.5, (toMillis(time) - toMillis(days.value[0]!)) / DAY / days.value.length * 100) : undefined)
const end = computed(() => byTime(last.value) ?? 95)
// Each dot stands at its time where the days are shown. Its words step aside for those of its neighbours.
const places = computed(() => {
  const placed: { dot: number, words: number }[] = []
  for (const [at, stage] of stages.value.entries()) {
    const [before, time] = [placed[at - 1], byTime(stage.at)]
    const least = before ? before.words + ROOM : 6
    const most = Math.max(end.value, 5.5 * ROOM) - (stages.value.length - at) * ROOM - 2
    const words = days.value.length ? Math.min(Math.max(time ?? least, least), most) : 7 + at * 22
    // A step without a day stays beside the one before it: further on it would seem to have one.
    placed.push({ words, dot: Math.max(before?.dot ?? 0, time ?? (before && days.value.length ? before.dot + 1.5 : words)) })
  }
  return placed
})
const met = computed(() => Boolean(props.one.repliedAt && last.value && toMillis(props.one.repliedAt) <= toMillis(last.value)))
const due = computed(() => (props.one.repliedAt ? -1 : stages.value.findIndex(one => !one.done)))
const reached = computed(() => Math.min(places.value[due.value < 0 ? stages.value.length - 1 : due.value]!.dot, byTime(now.value) ?? 100))
</script>

<template>
  <div class="stages" :class="{ dated: days.length, met }">
    <div class="days" aria-hidden="true">
      <span v-for="day in days" :key="day" :class="{ rest: progress.restDays.includes(day) }">
        {{ Number(day.slice(8)) }}日 周{{ '一二三四五六日'[weekdayOf(day) - 1] }}
      </span>
    </div>
    <b class="way" :style="{ left: `${places[0]!.dot}%`, right: `${100 - end}%` }" />
    <b class="way gone" :style="{ left: `${places[0]!.dot}%`, right: `${100 - reached}%` }" />
    <i v-for="(stage, at) in stages" :key="stage.word" class="dot" :class="{ done: stage.done, due: at === due }" :style="{ left: `${places[at]!.dot}%` }" />
    <b v-if="last" class="limit" :style="{ left: `${end}%` }" />
    <ol aria-label="办理进度">
      <li v-for="(stage, at) in stages" :key="stage.word" :class="{ done: stage.done, due: at === due }" :style="{ left: `${places[at]!.words}%` }">
        <span>{{ stage.word }}</span><small>{{ brief(stage.note) }}</small>
      </li>
      <li v-if="last" class="last" :style="{ left: `${Math.max(end, 5.5 * ROOM)}%` }">
        <span>{{ dueWord(one) }}</span><small>{{ brief(lastText(last)) }}</small>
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
ol { margin: 0; padding: 0; list-style: none; }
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
