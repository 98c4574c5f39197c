<script setup lang="ts">
import { computed } from 'vue'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import StateTag from '@/ui/StateTag.vue'
import { dayText, plainText } from '@/ui/format'
import { stepLines } from './beside'
import type { CaseFileView, Choices } from './case'
import LaterSteps from './LaterSteps.vue'
import { hintOf, stepsOf, thenOf, waitingTracks, type Offer } from './next'
import { namesOf } from './people'
import PrintForService from './PrintForService.vue'

/** What this person does next, what the case waits for, and who does that. */
const props = defineProps<{ file: CaseFileView, choices?: Choices, /** What was just done. */ done?: string }>()
const emit = defineEmits<{ take: [offer: Offer] }>()
const steps = computed(() => stepsOf(props.file))
const goal = computed(() => props.file.goal)
// The goal needs no lines of its own while it is itself the first button.
const pendingGoal = computed(() => goal.value && (goal.value.act !== steps.value.first?.act || goal.value.lacks.length > 0) ? goal.value : undefined)
const hindrance = computed(() => props.file.next.find(next => next.act === goal.value?.act)?.blocked)
const returnReason = computed(() => props.file.case.state === 'investigating' && props.file.returnedReport
  && props.file.steps.find(step => step.kind === 'case.return-to-investigation')?.reason)
const sideTracks = computed(() => waitingTracks(props.file))
const otherOffers = computed(() => [...steps.value.more, ...steps.value.aside])
const hint = (offer: Offer) => (props.choices ? hintOf(offer, props.file, props.choices) : '')
</script>

<template>
  <section class="card next acts" aria-label="下一步">
    <h2 class="inset">下一步</h2>
    <p v-if="done" class="done" role="status">已{{ done }}。{{ !steps.first && goal ? thenOf(goal, file) : '' }}</p>
    <p v-if="returnReason" class="goal caution">调查报告已被退回：{{ plainText(returnReason) }}</p>
    <div v-if="steps.first" class="first">
      <el-button type="primary" @click="emit('take', steps.first)">{{ steps.first.word }}</el-button>
      <p>{{ hint(steps.first) }}</p>
      <PrintForService :offer="steps.first" />
    </div>
    <p v-else-if="!sideTracks[0]?.mine && !(done && goal)" class="first">
      {{ goal || sideTracks.length ? `暂无待您办理的步骤。${goal ? thenOf(goal, file) : ''}` : `本案${file.stateWord}，不再办理。` }}
    </p>
    <p v-if="goal?.warning" class="goal caution" role="alert">{{ plainText(goal.warning) }}</p>
    <ul v-if="sideTracks.length" class="goal beside" aria-label="配套措施、移送和救济的下一步">
      <li v-for="track in sideTracks" :key="track.id">
        <RouterLink :to="track.path"><b>{{ track.kind }}</b> {{ plainText(track.step!) }} ›</RouterLink>
        <span><StateTag v-if="track.mine" word="您" tone="near" /> <DeadlineTag v-if="track.dueAt" :due="track.dueAt" /></span>
      </li>
    </ul>
    <component :is="lines" v-for="(lines, at) in stepLines" :key="at" :file="file" class="goal" />
    <div v-if="pendingGoal" class="goal">
      <h3>{{ pendingGoal.word }} <small>由{{ namesOf(pendingGoal.by, file) }}办理</small></h3>
      <template v-if="pendingGoal.lacks.length">
        <b class="caution">尚缺 {{ pendingGoal.lacks.length }} 项</b>
        <ul>
          <li v-for="lack in pendingGoal.lacks" :key="lack.what">
            <i aria-hidden="true">×</i><p>{{ plainText(lack.what) }}<small v-if="lack.why">{{ lack.why }}</small>
              <RouterLink v-if="lack.path && !lack.act" :to="lack.path">去办理 ›</RouterLink></p>
            <span>{{ lack.on ? `${lack.act === 'servePaper' ? '最迟' : ''}${dayText(lack.on)}` : namesOf(lack.by ?? '', file) }}</span>
          </li>
        </ul>
      </template>
      <p v-else-if="hindrance" class="caution">{{ hindrance }}</p>
      <p v-else-if="pendingGoal.why">{{ pendingGoal.why }}</p>
      <p v-else-if="!pendingGoal.warning" class="in-order">条件已齐</p>
    </div>
    <div v-if="steps.later.length" class="goal">
      <h3>暂不能办理</h3>
      <ul>
        <li v-for="one in steps.later" :key="one.key" class="later">
          <b>{{ one.word }}</b> {{ one.blocked }} <RouterLink v-if="one.mendPath" :to="one.mendPath">去补全 ›</RouterLink>
        </li>
      </ul>
    </div>
  </section>
  <LaterSteps :steps="file.later" />
  <section v-if="otherOffers.length" class="card acts in-row-wide inset small-text" aria-label="其他操作">
    <span class="hint">也可办理</span>
    <button v-for="one in otherOffers" :key="one.key" type="button" class="as-link" :title="hint(one)" @click="emit('take', one)">{{ one.word }}</button>
  </section>
</template>

<style scoped>
.next { padding: 0; border-color: var(--accent); overflow: hidden; }
.done { margin: 0 var(--gap-4) var(--gap-2); color: var(--in-time-text); font-size: 13px; }
.first, .goal { padding: var(--gap-2) var(--gap-4); border-top: 1px solid var(--line); font-size: 13px; }
.first > p { margin-top: 6px; color: var(--ink-2); } .first .el-button { width: 100%; margin-top: 4px; font-weight: 600; }
h3 small { margin-left: 4px; color: var(--ink-2); font-size: 13px; font-weight: 400; }
ul { list-style: none; margin: 4px 0 0; padding: 0; }
li { display: flex; gap: 6px; padding: 2px 0; } li i { color: var(--near-text); font-style: normal; }
li span { margin-left: auto; color: var(--ink-2); white-space: nowrap; }
.beside { margin: 0; padding-top: var(--gap-2); padding-bottom: var(--gap-2); } li small { display: block; color: var(--ink-2); font-size: 12px; }
.later { display: block; color: var(--ink-2); } .later b { color: var(--ink); font-weight: 600; }
</style>
