<script setup lang="ts">
import { computed } from 'vue'
import type { RowOf } from '@/api/served'
import FileLinks from '@/ui/FileLinks.vue'
import StateTag from '@/ui/StateTag.vue'
import { dayText, plainText, shortText } from '@/ui/format'

/** One result with its chain of traceability: sample, method, instrument, analyst, review. */
const props = defineProps<{ sample: RowOf<'/api/lab-samples'>, place: number }>()
const analysis = computed(() => props.sample.analyses[props.place]!)
const record = computed(() => analysis.value.made)
const report = computed(() => props.sample.reports.filter(one => one.analyses.includes(props.place)).pop())
const review = computed(() => report.value?.review ?? (record.value.struck ? null : props.sample.review))
const verdicts = { true: { word: '合格', tone: 'good' }, false: { word: '不合格', tone: 'bad' }, null: { word: '不评价' } } as const
</script>

<template>
  <section class="analysis" :class="{ struck: record.struck }">
    <h4>
      {{ plainText(record.item) }} <component :is="record.struck ? 's' : 'b'">{{ analysis.reported }} {{ record.unit }}</component>
      <StateTag v-if="record.overheld" :word="`超过保存期（${record.holdingHours}小时）`" tone="near" />
    </h4>
    <p v-if="record.struck" class="hint">{{ shortText(record.struck.at) }} 由{{ record.struck.by }}撤销：{{ plainText(record.struck.reason) }}</p>
    <ol>
      <li><small>样品</small>{{ plainText(sample.origin) }}<small>{{ shortText(sample.takenAt) }} 采样</small></li>
      <li>
        <small>方法</small><RouterLink :to="`/laboratories/${sample.laboratoryId}#items`">{{ plainText(record.method) }}</RouterLink>
        <small>认定至 {{ dayText(record.accreditedUntil) }}</small>
      </li>
      <li>
        <small>仪器</small><RouterLink
          :to="`/equipment/${record.instrument.id}`">{{ record.instrument.number }} {{ plainText(record.instrument.name) }}</RouterLink>
        <small>{{ record.instrument.calibratedUntil ? `检定至 ${dayText(record.instrument.calibratedUntil)}` : '登记为无需检定' }}</small>
      </li>
      <li><small>分析</small>{{ record.analyst.name }}<small>{{ shortText(record.analyst.at) }}</small></li>
      <li :class="{ open: !review }"><small>审核</small>{{ review?.name ?? '未审核' }}<small v-if="review">{{ shortText(review.at) }}</small></li>
      <li :class="{ open: !report }">
        <small>签发</small>{{ report?.signature.name ?? '未签发' }}<small v-if="report">{{ shortText(report.signature.at) }}</small>
      </li>
    </ol>
    <p v-for="control in record.controls" :key="control.name">
      <StateTag v-bind="verdicts[`${control.passed}`]" /> {{ control.name }}：{{ control.working }}
    </p>
    <p class="hint">
      {{ record.controls.length ? '' : '未做质控。' }}读数 {{ record.value }}{{ record.detectionLimit === null ? '' : `，检出限 ${record.detectionLimit}` }}。原始记录：
      <FileLinks :ids="record.fileIds" />
    </p>
  </section>
</template>

<style scoped>
.analysis { display: flex; flex-direction: column; gap: var(--gap-1); padding: var(--gap-3) 0; border-top: 1px solid var(--line); font-size: 13px; }
h4 { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); font-size: 15px; }
ol { display: flex; flex-wrap: wrap; gap: var(--gap-2) 18px; margin: var(--gap-1) 0; padding: 0; list-style: none; }
li { position: relative; flex: 1 1 84px; padding: var(--gap-2); border-radius: var(--radius); background: var(--accent-soft); overflow-wrap: anywhere; }
li:nth-child(2), li:nth-child(3) { flex: 2 1 130px; }
li + li::before { content: '→'; position: absolute; top: calc(50% - 0.8em); left: -16px; color: var(--ink-3); }
li.open, .struck li { background: var(--page); }
small { display: block; color: var(--ink-2); font-size: 12px; }
</style>
