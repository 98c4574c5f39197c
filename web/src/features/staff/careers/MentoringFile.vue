<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { useRoute } from 'vue-router'
import type { EntityDetails, RowOf } from '@/api/served'
import { words } from '@/api/words'
import RequestForm from '@/ui/RequestForm.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import StateTag from '@/ui/StateTag.vue'
import { dateText, dayText, plainText } from '@/ui/format'
import { among } from '../qualifying/people'

const id = String(useRoute().params.id)
const page = ref<{ reload: () => Promise<void> }>()
const isGoalFormOpen = ref(false)
const goalState = shallowRef({ version: 0, open: [] as string[] })

function openGoalForm(_: string, file: EntityDetails<RowOf<'/api/mentorings'>>) {
  goalState.value = { version: file.version, open: file.thing.goals.filter(goal => !goal.reachedOn).map(goal => goal.text) }
  isGoalFormOpen.value = true
}
</script>

<template>
  <WorkflowPage ref="page" v-slot="{ thing }" :path="`/api/mentorings/${id}`" topic="mentorings" :title="pair => `${pair.mentor} 带 ${pair.learner}`"
    :state="pair => words.MentoringState[pair.state]" :due="pair => pair.dueAt" :own-forms="['reach']" @act="openGoalForm"
    :facts="pair => [['师傅', pair.mentor], ['徒弟', pair.learner], ['结对', dateText(pair.begunAt)], ['带教至', dateText(pair.dueAt)]]">
    <h3 class="subheading">带教目标</h3>
    <ol class="in-column-close unmarked">
      <li v-for="goal in thing.goals" :key="goal.text" :class="{ reached: goal.reachedOn }">
        <StateTag v-bind="goal.reachedOn ? { word: '已达成', tone: 'good' } : { word: '未达成' }" /> {{ plainText(goal.text) }}
        <div v-if="goal.reachedOn" class="hint">{{ dayText(goal.reachedOn) }} {{ plainText(goal.shown ?? '') }}</div>
      </li>
    </ol>
    <template v-for="(text, label) in { 带教总结: thing.summary, 考核意见: thing.review }" :key="label">
      <template v-if="text"><h3 class="subheading">{{ label }}</h3><p class="written">{{ plainText(text) }}</p></template>
    </template>
  </WorkflowPage>
  <RequestForm v-model:open="isGoalFormOpen" :path="`/api/mentorings/${id}/reach`" title="确认目标达成" verb="确认" :extra-body="{ version: goalState.version }"
    :overrides="{ goal: among(goalState.open.map(text => ({ code: text, name: text }))) }" :initial="{ goal: goalState.open[0] }" @done="page?.reload()" />
</template>

<style scoped>
li { padding: var(--gap-2) var(--gap-3); border-left: 3px solid var(--line); background: var(--page); overflow-wrap: anywhere; }
.reached { border-color: var(--in-time); }
</style>
