<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import { showSuccess } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import type { Load } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import PairOffers from './PairOffers.vue'
import PlaceCard from './PlaceCard.vue'

/** The tasks that wait for a crew, and who is free for them. */
defineProps<{ load: Load<Schemas['ReadBoardAnswer']> }>()
const chosenId = defineModel<string>({ required: true })
const emit = defineEmits<{ moved: [] }>()
const session = useSession()

function onSendTried(sent: boolean) {
  if (sent) showSuccess('已派发')
  emit('moved')
}
</script>

<template>
  <aside class="board">
    <div class="card waiting" role="group" aria-label="待派任务">
      <h2>待派任务 <small v-if="load.data.value" class="hint">{{ load.data.value.count }} 项</small></h2>
      <p v-if="load.problem.value" role="alert">{{ load.problem.value.title }}</p>
      <p v-if="load.data.value?.count === 0" class="hint">暂无待派发的任务。</p>
      <section v-for="one in load.data.value?.tasks" :key="one.id" :class="{ chosen: one.id === chosenId }">
        <button class="plain-button" type="button" :aria-expanded="one.id === chosenId" @click="chosenId = one.id === chosenId ? '' : one.id">
          <b>{{ plainText(one.target) }}</b>
          <span class="hint facts">{{ plainText(one.facts) }}</span>
          <span class="in-row">
            <StateTag v-if="one.priority !== 'normal'" v-bind="words.TaskPriority[one.priority]" /><StateTag v-bind="words.TaskState[one.state]" />
            <DeadlineTag :due="one.stepDue" />
          </span>
        </button>
        <div v-if="one.id === chosenId" class="more">
          <PairOffers v-if="session.may('dispatchTasks')" :errand="{ taskId: one.id, version: one.version }" @tried="onSendTried" />
          <PlaceCard :task-id="one.id" />
          <RouterLink :to="`/tasks/${one.id}`">{{ one.number }} ›</RouterLink>
        </div>
      </section>
      <p v-if="load.data.value && load.data.value.count > load.data.value.tasks.length"><RouterLink to="/tasks?state=triaged">其余任务见任务列表 ›</RouterLink></p>
    </div>
    <div v-if="load.data.value" class="card free" role="group" aria-label="可派人员" tabindex="0">
      <h2>可派人员 <small class="hint">{{ load.data.value.units.reduce((all, unit) => all + unit.free.length, 0) }} 人今天可派</small></h2>
      <p v-for="unit in load.data.value.units" :key="unit.id"><b>{{ unit.name }}</b> <span class="hint">{{ plainText(unit.free.join('、')) }}</span></p>
      <p v-if="!load.data.value.units.length" class="hint">持证在岗的执法人员今日均有任务。</p>
    </div>
  </aside>
</template>

<style scoped>
.board { display: flex; flex: none; flex-direction: column; gap: var(--gap-3); width: 316px; }
.card { padding: var(--gap-3); overflow-y: auto; }
.waiting { flex: 1; min-height: 0; }
.free { flex: none; max-height: 30%; }
.free p { margin-top: var(--gap-1); }
section { margin-top: var(--gap-2); border: 1px solid var(--line); border-radius: var(--radius); }
section.chosen { border-color: var(--accent); }
section > button { display: flex; flex-direction: column; gap: 2px; width: 100%; padding: var(--gap-2) var(--gap-3); }
section:not(.chosen) .facts { max-width: 100%; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.more { padding: 0 var(--gap-3) var(--gap-2); }
@media (max-width: 1200px) { .board { width: auto; } .waiting { flex: none; max-height: 420px; } }
</style>
