<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import { DAY, dayText, plainText, toMillis } from '@/ui/format'
import type { CaseFileView } from './case'

/** The stages of a case from the visit on, each with its people and its date. Future dates are estimated from the time that the bureau usually takes. */
const props = defineProps<{ file: CaseFileView }>()
type Stage = Pick<Schemas['ProcedureStage'], 'name' | 'standing' | 'to' | 'by' | 'undone'>

// The procedure's own stages begin at filing, so the visit and the filing are added in front.
const earlierStages = computed(() => {
  const { case: it, evidence, orders } = props.file
  const visit = evidence.find(one => one.evidence.origin === 'inspection')?.evidence
  const name = orders.some(order => order.siteOrderId) ? '检查、责令改正' : '现场检查'
  const stages: Stage[] = []
  if (visit) stages.push({ name, standing: 'done', to: visit.takenOn, by: null, undone: null })
  if (it.filedOn) stages.push({ name: '立案', standing: 'done', to: it.filedOn, by: it.filing.decidedByName, undone: null })
  return stages
})
const stages = computed(() => [...earlierStages.value, ...props.file.procedure.stages].map(stage => ({
  ...stage, lacks: stage.standing === 'done' ? undefined : props.file.later.find(step => step.stage === stage.name && step.lacks)?.lacks,
})))
const clocks = computed(() => {
  const { limit, limitWord, provisional, clocks: others, today } = props.file.procedure
  const governing = limit ? [{ name: `${limitWord}${provisional ? '（暂定）' : ''}`, to: limit }] : []
  return [...governing, ...others.slice(0, 3)].map(({ name, to }) => ({ name, to, rest: Math.round((toMillis(to) - toMillis(today)) / DAY) }))
})

function describeDate({ standing, to, name }: Stage) {
  if (standing === 'done') return to ? dayText(to) : ''
  if (standing === 'now') return name === '陈述申辩' && to ? `至 ${dayText(to)}` : '现在'
  return to ? `约 ${dayText(to)}` : ''
}
</script>

<template>
  <section class="card procedure" aria-label="办案进度">
    <ol class="scroll">
      <li v-for="(one, at) in stages" :key="at" :class="[one.standing, { undone: one.undone, lacks: one.lacks }]"
        :aria-current="one.standing === 'now' ? 'step' : undefined">
        <div><b>{{ one.name }}</b><span :title="one.by ?? undefined">{{ one.undone ?? one.lacks ?? plainText(one.by ?? '') }}</span></div>
        <small>{{ describeDate(one) }}</small>
      </li>
    </ol>
    <p v-if="clocks.length" class="clocks">
      <span v-for="one in clocks" :key="one.name" :class="{ late: one.rest < 0 }">
        <b>{{ one.name }}</b> 至 {{ dayText(one.to) }}<span class="no-print">，{{
          one.rest < 0 ? `逾期 ${-one.rest} 天` : one.rest ? `剩 ${one.rest} 天` : '今天届满' }}</span>
      </span>
    </p>
  </section>
</template>

<style scoped>
.procedure { padding: var(--gap-2) var(--gap-3) var(--gap-1); font-size: 13px; }
ol { display: grid; grid-template-columns: repeat(auto-fit, minmax(78px, 1fr)); gap: 0 4px; margin: 0; padding: 0; list-style: none; text-align: center; }
li div { display: grid; align-content: center; height: 46px; padding: 0 4px; border: 1px dashed var(--paused); border-radius: 3px; line-height: 1.4; }
li b, li span { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; } li span { color: var(--ink-2); font-size: 12px; }
small { display: block; min-height: 22px; color: var(--ink-2); font-size: 12px; line-height: 22px; }
.done div { border-color: transparent; background: #d2e2de; } .done span { color: #174f42; }
.now div { border-color: transparent; background: var(--accent); color: #fff; } .now span { color: #fff; } .now small { color: var(--ink); font-weight: 600; }
.lacks div { border-color: var(--near); background: #fffaeb; color: var(--near-text); } .lacks span { color: var(--near-text); }
.undone div { background: #fbeeec; color: var(--overdue-text); } .undone span { color: var(--overdue-text); }
.clocks { display: flex; flex-wrap: wrap; gap: 0 var(--gap-6); padding: var(--gap-1) 0; border-top: 1px solid var(--line); color: var(--ink-2); }
.clocks b { color: var(--ink); } .late { color: var(--overdue-text); }
</style>
