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

/** Why this amount: the calculation, what deviates from it, the items of leniency, and the way to like cases. */
const props = defineProps<{ file: CaseFileView, violation: number }>()
const emit = defineEmits<{ done: [] }>()
const aid = useLoad(() => get(`/api/cases/${props.file.case.id}/weighing`, { violation: props.violation }))
watch(() => props.file.case.version, () => void aid.reload())
const [claiming, comparing] = [ref(false), ref(false)]
const route = useRoute()
watch(() => route.fullPath, () => { comparing.value = false })

const weighed = computed(() => violationOf(props.file, props.violation).assessment)
const decided = computed(() => props.file.case.decision?.penalty)
const fine = computed(() => (decided.value?.parts ? decided.value.parts[props.violation - 1]?.fine : decided.value?.fine))
const grounds = computed(() => aid.data.value?.grounds.filter(one => one.conditions.length) ?? [])
const mayClaim = computed(() => props.file.next.some(next => next.act === 'claimGround' && !next.blocked))
const fitting = computed(() => props.file.case.decision ? undefined
  : aid.data.value?.items.find(one => one.proposed && !grounds.value.some(ground => ground.itemId === one.id)))
const evidenceOf = (ids: readonly string[]) =>
  props.file.evidence.filter(one => ids.includes(one.evidence.id)).map(({ evidence, excluded }) => evidence.name + (excluded ? '（已排除）' : '')).join('、')

function openAmount() {
  const found = weighed.value
  if (found) void openWhy({
    title: '罚款数额', conclusion: `建议 ${found.suggested ? yuan(found.suggested) : '无'}，确认 ${yuan(found.confirmed)}。`,
    rules: found.tableTitle ? [{ name: found.tableTitle }] : [],
    inputs: found.choices.map(one => ({ label: one.factorName, value: one.optionText, note: one.percent || one.grade ? worthOf(one) : undefined })),
    lines: found.working.map(text => ({ text })), notes: found.exampleOnly ? ['示例裁量表，只作参考，文书不引用。'] : [],
  })
}
</script>

<template>
  <section v-if="weighed || grounds.length || file.case.state === 'investigating'" class="card weighing">
    <h2>
      {{ titled('裁量', file, violation) }}
      <small v-if="weighed">确认 {{ yuan(weighed.confirmed) }}<template v-if="weighed.tableTitle"> · {{ plainText(weighed.tableTitle) }}</template></small>
      <button v-if="weighed" type="button" class="as-link why no-print" @click="openAmount()">依据</button>
      <button type="button" class="as-link" @click="comparing = true">类案比较 ›</button>
    </h2>
    <template v-if="weighed">
      <p v-if="weighed.paragraph">{{ plainText(weighed.paragraph) }}</p>
      <p>{{ plainText(weighed.reason) }} <span class="hint">（{{ weighed.byName }}）</span></p>
      <p v-if="weighed.deviation">
        <StateTag v-if="weighed.approval" word="偏离已批准" tone="good" />
        <StateTag v-else :word="weighed.beyondTable ? '超出幅度，须集体讨论' : '偏离待批准'" tone="near" />
        {{ plainText(weighed.deviation) }}
        <span v-if="weighed.approval" class="hint">（{{ weighed.approval.byName }}：{{ plainText(weighed.approval.opinion) }}）</span>
      </p>
      <p v-if="weighed.outlier">
        <StateTag :word="weighed.outlierReason ? '与类案不同' : '与类案不同，未说明原因'" :tone="weighed.outlierReason ? 'near' : 'bad'" />
        {{ weighed.outlier }}。{{ plainText(weighed.outlierReason ?? '') }}
      </p>
      <details v-if="weighed.steps.length"><summary>计算过程</summary><FineStepTable :steps="weighed.steps" /></details>
      <details v-if="weighed.choices.length">
        <summary>各因素的证据</summary>
        <p v-for="one in weighed.choices" :key="one.factorId + one.optionId">
          {{ plainText(`${one.factorName}：${[one.source, evidenceOf(one.evidenceIds)].filter(Boolean).join('；') || '没有注明证据'}`) }}
        </p>
      </details>
    </template>
    <p v-for="ground in grounds" :key="ground.id">
      <StateTag :word="words.LeniencyKind[ground.kind].word" tone="accent" /> <b>{{ ground.name }}</b>（{{ ground.article }}）：
      {{ plainText(ground.conditions.map(one => `${one.text}（${[one.note, evidenceOf(one.evidenceIds)].filter(Boolean).join('；')}）`).join('；')) }}
    </p>
    <p v-if="fitting">
      <StateTag word="可能适用" tone="blue" /> <b>{{ fitting.name }}</b>（{{ fitting.article }}）：案卷已表明{{
        fitting.conditions.filter(one => one.met).map(one => one.text).join('、') }}{{
        fitting.conditions.filter(one => !one.met).map(one => `；还须证明${one.text}`).join('') }}。
      <el-button v-if="mayClaim" size="small" @click="claiming = true">逐项举证</el-button>
    </p>
    <ClaimDrawer v-if="mayClaim" v-model:open="claiming" :file="file" :violation="violation" @done="emit('done')" />
    <el-drawer v-model="comparing" title="类案比较" size="min(1000px, 96vw)" append-to-body destroy-on-close>
      <LikeCases :case-id="file.case.id" :violation="violation" :own="decided ? fine : weighed?.confirmed" />
    </el-drawer>
  </section>
</template>

<style scoped>
.weighing { display: flex; flex-direction: column; gap: var(--gap-1); padding: var(--gap-3) var(--gap-4); } p, details { font-size: 13px; }
h2 { display: flex; align-items: center; gap: 6px; margin: 0; font-size: 15px; } h2 small { color: var(--ink-2); font-size: 13px; font-weight: 400; }
h2 button { margin-left: auto; font-size: 13px; font-weight: 400; } h2 .why { margin-left: 0; } summary { color: var(--accent); cursor: pointer; }
</style>
