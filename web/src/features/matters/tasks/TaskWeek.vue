<script setup lang="ts">
import { computed, nextTick, ref, shallowRef } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import PageTitle from '@/frame/PageTitle.vue'
import { useSession } from '@/frame/session'
import CountyPicker from '@/ui/CountyPicker.vue'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import LoadState from '@/ui/LoadState.vue'
import { showProblem } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useFollowingLoad } from '@/ui/useLoad'
import { dateText, DAY, dayName, plainText, shortText, stretchText, today, toMillis } from '@/ui/format'
import TaskActs from './TaskActs.vue'
import { priorities, taskStates, type TaskFileView } from './task'

type Entry = Schemas['ReadWeekEntry']
type Person = Schemas['ReadWeekPerson']

/** A week's calendar of officers by day. The user drags a task onto an officer's day, or selects the task and then the day; the dispatch form then opens. */
const [route, router, session] = [useRoute(), useRouter(), useSession()]
const weekDate = computed(() => String(route.query.on ?? today()))
const division = computed(() => (route.query.division ? String(route.query.division) : null))
const updateQuery = (change: Record<string, string | undefined>) => void router.replace({ query: { ...route.query, ...change } })
const load = useFollowingLoad(() => get('/api/tasks/week', { on: weekDate.value, division: division.value ?? undefined }))
useLive('tasks', () => void load.reload())
const maxOpenTasks = computed(() => Math.max(1, ...load.data.value?.people.map(one => one.open) ?? []))

const heldEntry = shallowRef<Entry>()
const isMovable = (entry: Entry) => session.may('dispatchTasks') && ['triaged', 'returned', 'dispatched', 'accepted'].includes(entry.state)
const canDrop = (person: Person, day: string) => Boolean(heldEntry.value) && day >= today() && !person.off.includes(day)
const visitsOf = (person: Person, day: string) => load.data.value!.planned.filter(one => one.visitOn === day && one.crew.includes(person.personId))
// A full day shows its first visit and the number of the others, so that one busy officer does not fill the screen.
const expandedCell = ref('')
function visibleVisits(person: Person, day: string) {
  const all = visitsOf(person, day)
  return all.length > 2 && expandedCell.value !== person.personId + day ? all.slice(0, 1) : all
}
// The hours of a visit as its record states them. The column already names the planned day.
const hoursOf = (entry: Entry, day: string) => load.data.value!.recorded.filter(one => one.task.id === entry.id)
  .map(({ startedAt, endedAt }) => (endedAt ? stretchText(startedAt, endedAt) : `${shortText(startedAt)} 到场`))[0]?.replace(new RegExp(`^${dayName(day)} `), '')
function startDrag(event: DragEvent, entry: Entry) {
  event.dataTransfer?.setData('text/plain', entry.target)
  heldEntry.value = entry
}

const task = shallowRef<TaskFileView>()
const chosenSlot = ref<{ lead: string, visitOn: string }>()
const currentAct = ref('')
async function assignTask(person: Person, day: string) {
  if (!canDrop(person, day)) return
  const { id } = heldEntry.value!
  heldEntry.value = undefined
  try { task.value = await get(`/api/tasks/${id}`) }
  catch (thrown) { return showProblem(thrown) }
  chosenSlot.value = { lead: person.personId, visitOn: day }
  await nextTick()
  currentAct.value = task.value.next.some(one => one.act === 'reassign') ? 'reassign' : 'dispatch'
}
</script>

<template>
  <div class="head in-row-wide gap-below">
    <PageTitle />
    <el-button-group>
      <el-button @click="updateQuery({ on: dateText(toMillis(weekDate) - 7 * DAY) })">上一周</el-button>
      <el-button @click="updateQuery({ on: undefined })">本周</el-button>
      <el-button @click="updateQuery({ on: dateText(toMillis(weekDate) + 7 * DAY) })">下一周</el-button>
    </el-button-group>
    <label for="week-county">区县</label>
    <CountyPicker id="week-county" class="county" :model-value="division" @update:model-value="code => updateQuery({ division: code ?? undefined })" />
  </div>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="week" @keydown.esc="heldEntry = undefined">
        <aside class="card">
          <h2>待派发 {{ data.allWaiting }}</h2>
          <p class="hint">{{ !data.allWaiting ? '暂无待派发的任务。' : session.may('dispatchTasks') ? '拖动到相应人员和日期，或点击“安排”。' : '' }}</p>
          <div v-for="one in data.waiting" :key="one.id" class="entry" :class="{ held: heldEntry?.id === one.id }" :draggable="isMovable(one)"
            @dragstart="startDrag($event, one)" @dragend="heldEntry = undefined">
            <RouterLink :to="`/tasks/${one.id}`" draggable="false">{{ plainText(one.target) }}</RouterLink>
            <p>
              <StateTag v-if="one.priority !== 'normal'" v-bind="priorities[one.priority]" /><DeadlineTag :due="one.stepDue" />
              <button v-if="isMovable(one)" type="button" class="as-link" @click="heldEntry = heldEntry?.id === one.id ? undefined : one">
                {{ heldEntry?.id === one.id ? '取消' : '安排' }}
              </button>
            </p>
          </div>
          <RouterLink v-if="data.allWaiting > data.waiting.length" to="/tasks?state=triaged">查看全部</RouterLink>
        </aside>
        <div class="card rolls">
          <table>
            <thead><tr>
              <th>执法人员</th>
              <th v-for="(day, at) in data.days" :key="day" :class="{ now: day === today() }">周{{ '一二三四五六日'[at] }} {{ dayName(day) }}</th>
            </tr></thead>
            <tbody><tr v-for="person in data.people" :key="person.personId">
              <th>
                <b>{{ plainText(person.name) }}</b><p class="hint">{{ plainText(person.unit) }}</p>
                <p class="hint"><span class="bar" aria-hidden="true"><i
                  :style="{ width: `${person.open / maxOpenTasks * 100}%` }" /></span>在办 {{ person.open }}</p>
              </th>
              <td v-for="day in data.days" :key="day" :class="{ off: person.off.includes(day), takes: canDrop(person, day) }"
                @dragover="event => { if (canDrop(person, day)) event.preventDefault() }" @drop.prevent="assignTask(person, day)">
                <span v-if="person.off.includes(day)" class="hint">不可派</span>
                <div v-for="one in visibleVisits(person, day)" :key="one.id" class="entry visit" :draggable="isMovable(one)" @dragstart="startDrag($event, one)"
                  @dragend="heldEntry = undefined">
                  <RouterLink :to="`/tasks/${one.id}`" draggable="false" :title="plainText(one.target)">{{ plainText(one.target) }}</RouterLink>
                  <p><StateTag v-bind="taskStates[one.state]" /></p>
                  <p v-if="hoursOf(one, day)" class="hint">{{ hoursOf(one, day) }}</p>
                </div>
                <button v-if="visitsOf(person, day).length > 2" type="button" class="as-link more"
                  @click="expandedCell = expandedCell === person.personId + day ? '' : person.personId + day">
                  {{ expandedCell === person.personId + day ? '收起' : `另 ${visitsOf(person, day).length - 1} 项` }}
                </button>
                <button v-if="canDrop(person, day)" type="button" class="as-link" :aria-label="`${day} 派给${person.name}`"
                  @click="assignTask(person, day)">派到此处</button>
              </td>
            </tr></tbody>
          </table>
          <p v-if="!data.people.length" class="hint">该周无证件有效的执法人员。</p>
        </div>
      </div>
    </template>
  </LoadState>
  <TaskActs v-if="task" v-model="currentAct" :task="task" :chosen="chosenSlot" @done="load.reload()" />
</template>

<style scoped>
.head h1 { flex: 1; } .county { width: 150px; }
.week { display: grid; grid-template-columns: 220px minmax(0, 1fr); gap: var(--gap-4); align-items: start; }
aside { max-height: 76vh; overflow: auto; }
table { width: 100%; min-width: 780px; table-layout: fixed; font-size: var(--text-table); }
th, td { padding: 6px; border: 1px solid var(--line); text-align: left; vertical-align: top; font-weight: 400; } thead th:first-child { width: 132px; }
.now { color: var(--accent); font-weight: 600; } .off { background: var(--page); } .takes { background: var(--accent-soft); }
.entry { margin: 4px 0; padding: 6px; border: 1px solid var(--line); border-radius: var(--radius); background: var(--surface); overflow-wrap: anywhere; }
.entry p { display: flex; flex-wrap: wrap; align-items: center; gap: 4px var(--gap-2); margin-top: 4px; }
.visit { margin: 0 0 3px; padding: 2px 5px; } .visit p { margin-top: 0; } .more { display: block; }
.visit a { display: block; max-height: 34px; overflow: hidden; font-size: 12px; line-height: 17px; }
.entry[draggable="true"] { cursor: grab; } .held { border-color: var(--accent); }
.bar { display: inline-block; width: 48px; height: 6px; margin-right: 6px; border-radius: 3px; background: var(--line); overflow: hidden; }
.bar i { display: block; height: 100%; background: var(--accent); }
@media (max-width: 900px) { .week { grid-template-columns: minmax(0, 1fr); } aside { max-height: 40vh; } }
</style>
