<script setup lang="ts">
import { computed, watch } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText } from '@/ui/format'
import type { CaseFileView } from '../ordinary/case'

/** Shows the signs of a crime in the case, with their calculation. An open hint blocks the report, the decision and every way of ending the case. */
const props = defineProps<{ file: CaseFileView }>()
const load = useLoad(() => get(`/api/cases/${props.file.case.id}/crime-hints`))
watch(() => props.file.case.version, () => void load.reload())
const result = computed(() => load.data.value)
</script>

<template>
  <section v-if="result && (result.hints.length || result.figures)" id="case-crime-hints" class="card hints" :class="{ open: result.open.length }">
    <h2>涉嫌犯罪提示 <small class="hint">{{ result.source }}</small></h2>
    <p v-if="!result.hints.length" class="hint">已录入的情况不涉及任何一项入罪标准。</p>
    <p v-for="hint in result.hints" :key="hint.code">
      <StateTag v-bind="words.HintStanding[hint.standing]" /> <b>{{ hint.name }}</b>{{ hint.clause && `（${hint.clause}）` }}：{{ plainText(hint.working) }}
    </p>
    <p v-if="result.dismissal && (result.awaitsApproval || result.dismissal.approvedByName)">
      {{ plainText(`${result.dismissal.byName} ${dayText(result.dismissal.on)} 认定不涉嫌犯罪：${result.dismissal.reason}`) }}
      <template v-if="result.dismissal.approvedByName">（{{ result.dismissal.approvedByName }}已批准）</template>
    </p>
    <p v-if="result.awaitsApproval" class="stressed fault">等待局领导批准。批准前不能提交调查报告、作出决定或结束案件。</p>
    <p v-else-if="result.open.length" class="stressed fault">请承办人提请移送涉嫌犯罪，或认定不涉嫌犯罪并报局领导批准。处理前不能提交调查报告、作出决定或结束案件。</p>
  </section>
</template>

<style scoped>
.hints { display: flex; flex-direction: column; gap: var(--gap-2); font-size: 13px; } small { font-weight: 400; }
.open { border-left: 3px solid var(--overdue); }
</style>
