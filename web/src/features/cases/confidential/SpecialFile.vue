<script setup lang="ts">
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import type { FormOptions } from '@/ui/formOptions'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText, shortText, today } from '@/ui/format'
import TrackParts from '../ordinary/TrackParts.vue'

type SpecialCase = RowOf<'/api/special-cases'>

/** One special case: its team, its plan, and whether it is sealed. */
const id = String(useRoute().params.id)
const mayAddMembers = useSession().may('decideCases')
const candidates = useLoad(() => get(`/api/special-cases/${id}/candidates`), mayAddMembers)
if (mayAddMembers) useLive('special-cases', () => void candidates.reload())

function buildForm({ members, tasks }: SpecialCase, act: string): Partial<FormOptions> {
  const openTasks = tasks.filter(task => !task.doneOn)
  if (act === 'finish') return { initial: openTasks.length === 1 ? { number: openTasks[0]?.number } : {} }
  const people = act === 'addMember' ? candidates.data.value ?? [] : members.map(one => ({ ...one, post: one.part }))
  const choices = Object.fromEntries(people.map(one => [one.personId, plainText(`${one.name}（${one.post}）`)]))
  return { initial: { dueOn: today(7) }, overrides: { personId: { choices } }, order: ['personId'] }
}
</script>

<template>
  <WorkflowPage :path="`/api/special-cases/${id}`" topic="special-cases" own-papers :title="it => it.name" :subtitle="it => it.partyName"
    :state="it => words.SpecialState[it.state]" :looks="{ finish: { primary: true } }" :form="buildForm"
    :facts="it => [
      ['保密', it.isSealed ? '保密：专案组以外的人员无法查看本案及其线索、任务和笔录，请先将派发、检查、审查、审批人员加入专案组' : '不保密'], ['成立', shortText(it.begunAt)],
      ['专案组', it.members.map(one => `${one.name}（${one.part}）`).join('、')], ['目标和方案', it.aim], ['查办结果', it.result],
    ]">
    <template #default="{ thing, reload }">
      <h3 class="subheading">计划</h3>
      <p v-if="!thing.tasks.length" class="hint">尚未安排任务。</p>
      <table v-else class="ruled">
        <thead><tr><th scope="col">序号</th><th scope="col">任务</th><th scope="col">负责人</th><th scope="col">起止</th><th scope="col">结果</th></tr></thead>
        <tbody>
          <tr v-for="task in thing.tasks" :key="task.number">
            <td>{{ task.number }}</td>
            <td>{{ plainText(task.what) }}</td>
            <td>{{ plainText(task.name) }}</td>
            <td>{{ dayText(task.from) }} 至 {{ dayText(task.dueOn) }}</td>
            <td>
              <template v-if="task.doneOn">{{ dayText(task.doneOn) }} {{ plainText(task.result ?? '') }}</template><DeadlineTag v-else :due="task.dueOn" />
            </td>
          </tr>
        </tbody>
      </table>
      <TrackParts :track="thing" @done="reload" />
    </template>
  </WorkflowPage>
</template>

<style scoped>
th { white-space: nowrap; }
</style>
