<script setup lang="ts">
import { computed } from 'vue'
import CorrectionBar from '@/ui/correct/CorrectionBar.vue'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import StateTag from '@/ui/StateTag.vue'
import { dayText, factText, plainText, today } from '@/ui/format'
import { TYPED } from '../cause-selection/pick'
import CaseLabels from './CaseLabels.vue'
import { caseStates, closedElsewhere, originOf, pauseOf, penaltyText, whyOf, yuan, type CaseFileView } from './case'
import { turnOf } from './next'
import { weighedSum } from './violations'

/** The header of a case: its title, tags, penalty and nearest deadline. */
const props = defineProps<{ file: CaseFileView }>()
const emit = defineEmits<{ done: [] }>()
const thisCase = computed(() => props.file.case)
const turn = computed(() => turnOf(props.file))
const handlers = computed(() => thisCase.value.roles.filter(role => role.role === 'investigator').map(role => role.name).join('、'))
const clock = computed(() => props.file.clocks.find(one => !one.doneOn && one.name === props.file.clockName))
const pauses = computed(() => props.file.clocks.flatMap(one => {
  const pause = pauseOf(one, today())
  if (!pause) return []
  return [{ id: one.id, word: `${one.name}期限 ${dayText(pause.from)}起暂停${pause.until ? `，${dayText(pause.until)}恢复` : ''}`, why: pause.reason }]
}))
const isPaused = computed(() => pauses.value.some(pause => pause.id === clock.value?.id))
const specialTrack = computed(() => props.file.tracks.filter(track => track.path.startsWith('/special-cases/')).pop())
/** The current penalty, with a label for the stage that it has reached. */
const penalty = computed(() => {
  const { decision, notice, report } = thisCase.value
  const undone = props.file.papers.find(paper => paper.id === decision?.paperId)?.undone
  if (props.file.revoked) return ['处罚', '决定已撤销']
  if (decision) return [undone ? `处罚（${undone}）` : '处罚', penaltyText(decision.penalty)]
  if (notice) return [notice.receivedOn ? '已告知' : '拟处罚', penaltyText(notice.penalty)]
  if (report) return ['拟处罚', penaltyText(report.proposed)]
  const assessedSum = weighedSum(props.file)
  return assessedSum ? ['裁量', `罚款 ${yuan(assessedSum)}`] : undefined
})
</script>

<template>
  <header class="band">
    <div class="name">
      <div class="title"><h1>{{ plainText(file.heading) }}</h1><p v-if="turn" class="turn">{{ plainText(turn) }}</p></div>
      <div class="line">
        <StateTag v-bind="caseStates[thisCase.state]" />
        <RouterLink v-if="specialTrack && (specialTrack.step || file.sealed)" :to="specialTrack.path" :title="file.sealed ? '本案仅专案组成员可见' : undefined">
          <StateTag :word="file.sealed ? '专案 · 保密' : '专案'" :tone="file.sealed ? 'bad' : 'blue'" />
        </RouterLink>
        <StateTag v-if="file.violations.some(one => one.causeCode === TYPED)" word="自填依据" tone="near" />
        <StateTag v-for="pause in pauses" :key="pause.id" :word="pause.word" tone="near" :title="pause.why" />
        <p v-if="closedElsewhere(file)" class="hint">
          {{ thisCase.decision?.number }} · {{ factText(thisCase.decision?.on ?? '') }} 作出
          <template v-if="thisCase.enterpriseId"> · <RouterLink :to="`/sources/${thisCase.enterpriseId}`">企业档案</RouterLink></template>
        </p>
        <p v-else class="hint">
          {{ thisCase.number || '待立案' }} · 承办 {{ handlers }} · 来源
          <template v-if="thisCase.orderId"><RouterLink :to="`/orders/${thisCase.orderId}`">{{ file.orderNumber ?? '督办单' }}</RouterLink> → </template>
          <RouterLink :to="originOf(file)">{{ thisCase.clueNumber }}</RouterLink>
        </p>
        <CaseLabels :id="thisCase.id" :labels="file.labels" @done="emit('done')" />
        <CorrectionBar :id="thisCase.id" />
      </div>
    </div>
    <dl class="figures">
      <div v-if="penalty"><dt class="small-text">{{ penalty[0] }}</dt><dd>{{ penalty[1] }}</dd></div>
      <div v-if="file.clockName">
        <dt class="small-text">{{ file.clockName }}</dt>
        <dd>
          <DeadlineTag :due="file.clockDue" :provisional="file.clockProvisional && !isPaused" :paused="isPaused"
            :why="clock ? whyOf(clock) : undefined" />
        </dd>
      </div>
    </dl>
  </header>
</template>

<style scoped>
.band { display: flex; flex-wrap: wrap; align-items: flex-end; justify-content: space-between; gap: var(--gap-2) var(--gap-6); }
.name { flex: 1; min-width: 260px; } h1 { line-height: 1.35; overflow-wrap: anywhere; }
.title { display: flex; flex-wrap: wrap; align-items: baseline; gap: 0 var(--gap-3); } .turn { color: var(--accent); font-size: 21px; font-weight: 600; }
.line { display: flex; flex-wrap: wrap; align-items: center; gap: 0 var(--gap-2); min-height: 24px; }
.figures { display: flex; flex-wrap: wrap; gap: var(--gap-2) var(--gap-6); margin: 0; }
.figures dd { font-size: 18px; font-weight: 600; font-variant-numeric: tabular-nums; }
.figures :deep(.due-clock) { font-size: 18px; font-weight: 600; } .figures :deep(button) { font-size: 13px; font-weight: 400; }
</style>
