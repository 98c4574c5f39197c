<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import { words } from '@/api/words'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { openWhy } from '@/ui/why'
import { plainText } from '@/ui/format'
import { yuan, type CaseFileView } from '../ordinary/case'
import { titled, violationOf } from '../ordinary/violations'
import ClaimDrawer from './ClaimDrawer.vue'
import FineStepTable from './FineStepTable.vue'
import LikeCases from './LikeCases.vue'
import { worthOf } from './tables'

/** Explains the amount of the fine: the calculation, any deviation from it, the leniency items, and a link to similar cases. */
const props = defineProps<{ file: CaseFileView, violation: number }>()
const emit = defineEmits<{ done: [] }>()
const aid = useLoad(() => get(`/api/cases/${props.file.case.id}/weighing`, { violation: props.violation }))
watch(() => props.file.case.version, () => void aid.reload())
const [isClaimOpen, isCompareOpen] = [ref(false), ref(false)]
const route = useRoute()
watch(() => route.fullPath, () => { isCompareOpen.value = false })

const assessment = computed(() => violationOf(props.file, props.violation).assessment)
const decidedPenalty = computed(() => props.file.case.decision?.penalty)
const fine = computed(() => (decidedPenalty.value?.parts ? decidedPenalty.value.parts[props.violation - 1]?.fine : decidedPenalty.value?.fine))
const grounds = computed(() => aid.data.value?.grounds.filter(one => one.conditions.length) ?? [])
const mayClaim = computed(() => props.file.next.some(next => next.act === 'claimGround' && !next.blocked))
const suggestedItem = computed(() => props.file.case.decision ? undefined
  : aid.data.value?.items.find(one => one.proposed && !grounds.value.some(ground => ground.itemId === one.id)))
const evidenceOf = (ids: readonly string[]) =>
  props.file.evidence.filter(one => ids.includes(one.evidence.id)).map(({ evidence, excluded }) => evidence.name + (excluded ? '（已排除）' : '')).join('、')

function explainAmount() {
  const found = assessment.value
  if (found) void openWhy({
    title: '罚款数额', conclusion: `建议 ${found.suggested ? yuan(found.suggested) : '无'}，确认 ${yuan(found.confirmed)}。`,
    rules: found.tableTitle ? [{ name: found.tableTitle }] : [],
    inputs: found.choices.map(one => ({ label: one.factorName, value: one.optionText, note: one.percent || one.grade ? worthOf(one) : undefined })),
    lines: found.working.map(text => ({ text })), notes: found.exampleOnly ? ['示例裁量表，仅作参考，文书不引用。'] : [],
  })
}
</script>

<template>
  <section v-if="assessment || grounds.length || file.case.state === 'investigating'" class="card weighing">
    <h2>
      {{ titled('裁量', file, violation) }}
      <small v-if="assessment">确认 {{ yuan(assessment.confirmed) }}<template
        v-if="assessment.tableTitle"> · {{ plainText(assessment.tableTitle) }}</template></small>
      <button v-if="assessment" type="button" class="as-link why no-print beside-heading at-end" @click="explainAmount()">依据</button>
      <button type="button" class="as-link beside-heading at-end" @click="isCompareOpen = true">类案比较 ›</button>
    </h2>
    <template v-if="assessment">
      <p v-if="assessment.paragraph">{{ plainText(assessment.paragraph) }}</p>
      <p>{{ plainText(assessment.reason) }} <span class="hint">（{{ assessment.byName }}）</span></p>
      <p v-if="assessment.deviation">
        <StateTag v-if="assessment.approval" word="偏离已批准" tone="good" />
        <StateTag v-else :word="assessment.beyondTable ? '超出幅度，须集体讨论' : '偏离待批准'" tone="near" />
        {{ plainText(assessment.deviation) }}
        <span v-if="assessment.approval" class="hint">（{{ assessment.approval.byName }}：{{ plainText(assessment.approval.opinion) }}）</span>
      </p>
      <p v-if="assessment.outlier">
        <StateTag :word="assessment.outlierReason ? '与类案不同' : '与类案不同，未说明原因'" :tone="assessment.outlierReason ? 'near' : 'bad'" />
        {{ assessment.outlier }}。{{ plainText(assessment.outlierReason ?? '') }}
      </p>
      <details v-if="assessment.steps.length"><summary>计算过程</summary><FineStepTable :steps="assessment.steps" /></details>
      <details v-if="assessment.choices.length">
        <summary>各因素的证据</summary>
        <p v-for="one in assessment.choices" :key="one.factorId + one.optionId">
          {{ plainText(`${one.factorName}：${[one.source, evidenceOf(one.evidenceIds)].filter(Boolean).join('；') || '未注明证据'}`) }}
        </p>
      </details>
    </template>
    <p v-for="ground in grounds" :key="ground.id">
      <StateTag :word="words.LeniencyKind[ground.kind].word" tone="accent" /> <b>{{ ground.name }}</b>（{{ ground.article }}）：
      {{ plainText(ground.conditions.map(one => `${one.text}（${[one.note, evidenceOf(one.evidenceIds)].filter(Boolean).join('；')}）`).join('；')) }}
    </p>
    <p v-if="suggestedItem">
      <StateTag word="可能适用" tone="blue" /> <b>{{ suggestedItem.name }}</b>（{{ suggestedItem.article }}）：案卷已表明{{
        suggestedItem.conditions.filter(one => one.met).map(one => one.text).join('、') }}{{
        suggestedItem.conditions.filter(one => !one.met).map(one => `；还须证明${one.text}`).join('') }}。
      <el-button v-if="mayClaim" size="small" @click="isClaimOpen = true">逐项举证</el-button>
    </p>
    <ClaimDrawer v-if="mayClaim" v-model:open="isClaimOpen" :file="file" :violation="violation" @done="emit('done')" />
    <el-drawer v-model="isCompareOpen" title="类案比较" size="min(1000px, 96vw)" append-to-body destroy-on-close>
      <LikeCases :case-id="file.case.id" :violation="violation" :own="decidedPenalty ? fine : assessment?.confirmed" />
    </el-drawer>
  </section>
</template>

<style scoped>
.weighing { display: flex; flex-direction: column; gap: var(--gap-1); padding: var(--gap-3) var(--gap-4); } p, details { font-size: 13px; }
h2 { display: flex; align-items: center; gap: 6px; } h2 small { color: var(--ink-2); font-size: 13px; font-weight: 400; }
h2 .why { margin-left: 0; } summary { color: var(--accent); }
</style>
