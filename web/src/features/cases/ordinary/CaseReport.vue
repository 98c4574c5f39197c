<script setup lang="ts">
import { computed } from 'vue'
import { plainText } from '@/ui/format'
import { penaltyText, yuan, type CaseFileView } from './case'
import FactCurve from './FactCurve.vue'
import { offersOf, type Offer } from './next'
import { rangeText } from './range'
import ReportPart from './ReportPart.vue'
import { ordinalOf, penaltyOf, several } from './violations'

/** The content of the case in the order of its report: the draft during the investigation, and the submitted text afterwards. */
const props = defineProps<{ file: CaseFileView }>()
const emit = defineEmits<{ take: [offer: Offer] }>()
const thisCase = computed(() => props.file.case)
const hasReport = computed(() => !!props.file.draft || !!thisCase.value.report?.course)
const canWrite = computed(() => props.file.next.some(next => ['beginInvestigation', 'submitReport'].includes(next.act)))
const findOffer = (act: string) => (several(props.file) ? undefined : offersOf(props.file).find(one => one.act === act && !one.blocked))
const [editFacts, editFine] = ['recordFacts', 'assessFine'].map(act => computed(() => findOffer(act)))
const paper = computed(() => props.file.papers.find(one => one.id === thisCase.value.report?.paperId && !props.file.draft))
const evidence = computed(() => [...new Map(props.file.elements.flatMap(one => one.items).map(item => [item.name, item])).values()])
const prefixOf = (number: number) => (several(props.file) ? `${ordinalOf(number)}：` : '')
const basedViolations = computed(() => props.file.violations.filter(one => one.law))
const outcome = computed(() => (props.file.draft || props.file.revoked ? undefined : penaltyOf(props.file)))
</script>

<template>
  <section class="card report" aria-label="案情">
    <h2>
      {{ hasReport ? '调查报告' : '案情' }}
      <small v-if="file.draft">已根据材料起草；点击蓝底文字查看出处</small>
      <RouterLink v-if="paper" class="beside-heading at-end" :to="`/papers/${paper.id}`">查看原件 ›</RouterLink>
    </h2>
    <div class="text">
      <p v-if="paper?.outdated" class="changed">报告提交后监测结果有变化。以下事实和证据取自当前案卷，提交时的内容请查看原件。</p>
      <ReportPart v-if="hasReport" :file="file" part="course" title="调查经过" :writes="canWrite" />
      <h3>{{ hasReport ? '查明的事实和证据' : '事实' }}<button v-if="editFacts" type="button" class="as-link" aria-label="修改事实"
        @click="emit('take', editFacts)">修改</button></h3>
      <p v-for="one in file.violations" :key="one.number">{{ prefixOf(one.number) }}{{ plainText(one.facts) }}</p>
      <p v-if="evidence.length">
        以上事实有<template v-for="(item, at) in evidence" :key="at">
          {{ at ? '、' : '' }}<RouterLink v-if="item.path" :to="item.path">{{ plainText(item.name) }}</RouterLink>
          <a v-else :href="`/api/files/${item.fileId}`">{{ plainText(item.name) }}</a>
        </template>等证据。
      </p>
      <FactCurve v-if="file.curve" :curve="file.curve" />
      <ReportPart v-if="hasReport" :file="file" part="conclusion" title="调查结论" :writes="canWrite" />
      <template v-else><h3>立案理由</h3><p>{{ plainText(thisCase.filing.reason) }}</p></template>
      <template v-if="outcome"><h3>{{ thisCase.decision ? '处理决定' : '处理意见' }}</h3><p><b>{{ penaltyText(outcome) }}</b>。</p></template>
    </div>
    <div v-if="basedViolations.length" class="fine">
      <h3>罚款的计算过程<button v-if="editFine && thisCase.assessment" type="button" class="as-link" @click="emit('take', editFine)">调整情节</button></h3>
      <template v-for="{ number, law, assessment } in basedViolations" :key="number">
        <p class="hint">
          {{ prefixOf(number) }}法定 {{ rangeText(law!.chosen, law!.counted) }}{{ assessment?.tableTitle ? ` · ${plainText(assessment.tableTitle)}` : '' }}
        </p>
        <p v-if="assessment">{{ plainText(assessment.paragraph ?? assessment.reason) }} <b>{{ yuan(assessment.confirmed) }}</b></p>
        <p v-else-if="file.draft">尚未裁量。</p>
      </template>
    </div>
  </section>
</template>

<style scoped>
.report { display: flex; flex-direction: column; min-width: 0; padding: 0; }
h2 { display: flex; align-items: baseline; gap: 6px; padding: var(--gap-2) var(--gap-4); border-bottom: 1px solid var(--line); }
h2 small { color: var(--ink-2); font-size: 12px; font-weight: 400; }
.text { flex: 1; padding: 0 var(--gap-6) var(--gap-3); overflow-wrap: anywhere; }
.report :deep(h3) { display: flex; align-items: baseline; gap: var(--gap-3); font-size: 14px; }
.report :deep(h3 .as-link) { font-size: 13px; font-weight: 400; } .report :deep(h3 .as-link:first-of-type) { margin-left: auto; }
.text :deep(h3) { margin: var(--gap-3) 0 2px; }
.text :deep(p) { font-family: FangSong, 'Noto Serif CJK SC', serif; font-size: 15px; line-height: 1.75; text-indent: 2em; }
.text :deep(p a) { background: #e4edfa; color: inherit; }
.text :deep(.changed), .text :deep(.hint) { font-family: inherit; font-size: 13px; text-indent: 0; } .text :deep(.changed) { color: var(--near-text); }
.fine { padding: var(--gap-2) var(--gap-4); border-top: 1px solid var(--line); background: var(--page); font-size: 13px; overflow-wrap: anywhere; }
</style>
