<script setup lang="ts">
import { computed, watch } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import type { CaseFileView } from '../ordinary/case'

/** What in the case points to a crime, with the working. Report, decision and every end of the case wait while a hint is open. */
const props = defineProps<{ file: CaseFileView }>()
const load = useLoad(() => get(`/api/cases/${props.file.case.id}/crime-hints`))
watch(() => props.file.case.version, () => void load.reload())
const found = computed(() => load.data.value)
</script>

<template>
  <section v-if="found && (found.hints.length || found.figures)" id="case-crime-hints" class="card hints" :class="{ open: found.open.length }">
    <h2>涉嫌犯罪提示 <small class="hint">{{ found.source }}</small></h2>
    <p v-if="!found.hints.length" class="hint">已录入的情况不涉及任何一项入罪标准。</p>
    <p v-for="hint in found.hints" :key="hint.code">
      <StateTag v-bind="words.HintStanding[hint.standing]" /> <b>{{ hint.name }}</b>{{ hint.clause && `（${hint.clause}）` }}：{{ plainText(hint.working) }}
    </p>
    <p v-if="found.dismissal && (found.awaitsApproval || found.dismissal.approvedByName)">
      {{ plainText(`${found.dismissal.byName} ${found.dismissal.on} 认定不涉嫌犯罪：${found.dismissal.reason}`) }}
      <template v-if="found.dismissal.approvedByName">（{{ found.dismissal.approvedByName }}已批准）</template>
    </p>
    <p v-if="found.awaitsApproval" class="ask">等待局领导批准。批准前不能提交调查报告、作出决定或结束案件。</p>
    <p v-else-if="found.open.length" class="ask">请承办人提请移送涉嫌犯罪，或认定不涉嫌犯罪并报局领导批准。处理前不能提交调查报告、作出决定或结束案件。</p>
  </section>
</template>

<style scoped>
.hints { display: flex; flex-direction: column; gap: var(--gap-2); font-size: 13px; } h2 { font-size: 15px; } small { font-weight: 400; }
.open { border-left: 3px solid var(--overdue); } .ask { color: var(--overdue-text); font-weight: 600; }
</style>
