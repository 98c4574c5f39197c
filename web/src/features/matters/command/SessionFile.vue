<script setup lang="ts">
import { ref } from 'vue'
import { useRoute } from 'vue-router'
import { call, get } from '@/api/client'
import type { EntityOf } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { perform, confirmAction } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayName, plainText, shortText } from '@/ui/format'
import { usePeople } from './people'

type Session = EntityOf<`/api/joint-sessions/${string}`>

/** One joint session: who said what, what was decided, and the current state of each decision. */
const id = String(useRoute().params.id)
const page = ref<{ reload: () => Promise<void> }>()
const session = useSession()
const { attendees, owner } = usePeople()
const progress = useLoad(() => get(`/api/joint-sessions/${id}/progress`))
useLive(['resolutions', 'tasks'], () => void progress.reload())

const decisionsOf = (it: Session) => it.motions.map(motion => ({ ...motion, now: progress.data.value?.find(one => one.id === motion.id) }))
const mayWrite = (it: Session) => it.state === 'open' && session.may('triageClues')
const buildForm = (it: Session, act: string) =>
  (act === 'seat' ? { verb: '保存', initial: { people: it.attendees.map(one => one.personId), others: it.others }, overrides: { people: attendees.value } }
    : undefined)

async function removeLine(line: { id: string, text: string }) {
  if (!await confirmAction(`删除“${plainText(line.text.slice(0, 40))}”？原内容记入办理记录。`, '删去')) return
  await perform(async () => call('POST', `/api/joint-sessions/${id}/strike`, { version: (await get(`/api/joint-sessions/${id}`)).version, lineId: line.id }))
  await page.value?.reload()
}
</script>

<template>
  <WorkflowPage ref="page" :path="`/api/joint-sessions/${id}`" topic="joint-sessions" :title="it => it.topic" :subtitle="it => it.number ?? '会商记录'"
    :state="it => words.JointSessionState[it.state]" :beside="['strike']" :form="buildForm" :overrides="() => ({ ownerId: owner })"
    :facts="it => [
      ['时间', shortText(it.heldAt)], ['地点或方式', it.place], ['主持人', it.chair],
      ['参加人员', it.attendees.map(one => `${one.name}（${one.unit}）`).join('、')], ['其他单位', it.others],
    ]">
    <template #default="{ thing }">
      <p v-if="thing.aboutPath" class="gap-above">涉及：<RouterLink :to="thing.aboutPath">{{ plainText(thing.about ?? '') }}</RouterLink></p>
      <h3 class="subheading">
        议定事项
        <small v-if="progress.data.value?.length" class="hint">
          {{ progress.data.value.length }} 项，已完成 {{ progress.data.value.filter(one => one.state === 'done').length }} 项
        </small>
      </h3>
      <p v-if="!thing.motions.length" class="hint">{{ thing.state === 'open' ? '每项须填写负责人和期限，形成记录后列入负责人的待办。' : '暂无议定事项。' }}</p>
      <ol class="unmarked">
        <li v-for="(one, at) in decisionsOf(thing)" :key="one.id" class="decision" :class="one.now?.state">
          <b class="ordinal">{{ at + 1 }}</b>
          <div>
            <RouterLink v-if="one.now" :to="`/resolutions/${one.id}`">{{ plainText(one.text) }}</RouterLink><span v-else>{{ plainText(one.text) }}</span>
            <p class="hint">{{ plainText((one.now ?? one).owner) }}，{{ dayName((one.now ?? one).dueOn) }}前{{ one.visit && !one.now ? '，现场检查' : '' }}</p>
            <p v-if="one.now?.visit">
              <RouterLink :to="`/tasks/${one.now.taskId}`">{{ one.now.taskNumber }}</RouterLink> <StateTag v-bind="words.TaskState[one.now.visit]" />
            </p>
            <p v-if="one.now?.result">{{ plainText(one.now.result) }}</p>
          </div>
          <span v-if="one.now" class="stands">
            <StateTag v-bind="words.ResolutionState[one.now.state]" /><DeadlineTag v-if="one.now.state === 'open'" :due="one.now.dueOn" />
          </span>
          <button v-else-if="mayWrite(thing)" type="button" class="as-link" @click="removeLine(one)">删去</button>
        </li>
      </ol>
      <h3 class="subheading">发言要点</h3>
      <p v-if="!thing.remarks.length" class="hint">尚未记录发言。</p>
      <ol class="unmarked">
        <li v-for="one in thing.remarks" :key="one.id">
          <b class="speaker">{{ plainText(one.speaker) }}</b>
          <div>{{ plainText(one.text) }}</div>
          <button v-if="mayWrite(thing)" type="button" class="as-link" @click="removeLine(one)">删去</button>
        </li>
      </ol>
    </template>
  </WorkflowPage>
</template>

<style scoped>
h3 small { font-weight: 400; }
li { display: flex; align-items: baseline; gap: var(--gap-3); padding: var(--gap-2) 0; border-top: 1px solid var(--line); }
li > div { flex: 1; min-width: 0; overflow-wrap: anywhere; }
li:not(.decision) > div { white-space: pre-wrap; }
.ordinal { flex: none; width: 24px; border-radius: 12px; background: var(--accent-soft); color: var(--accent); line-height: 24px; text-align: center; }
.done .ordinal { background: var(--accent); color: var(--surface); }
.speaker { flex: none; width: 72px; overflow-wrap: anywhere; }
.stands { display: flex; flex: none; flex-direction: column; align-items: flex-end; gap: var(--gap-1); }
</style>
