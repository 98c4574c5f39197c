<script setup lang="ts">
import type { Schemas } from '@/api/served'
import DraftButton from '@/ui/assistant/DraftButton.vue'
import { optionsOf } from '@/ui/tone'
import { answers, answerWord } from './answers'

/** The arguments of the party, each with its answer. With `caseId` the assistant can draft the reasons. */
defineProps<{ caseId?: string }>()
const findings = defineModel<Schemas['ArgumentFinding'][]>({ required: true })
</script>

<template>
  <div>
    <div v-for="(finding, at) in findings" :key="at" class="finding">
      <el-input v-model="finding.argument" type="textarea" :rows="2" placeholder="当事人的意见" :aria-label="`第${at + 1}条意见`" />
      <el-radio-group :model-value="answerWord(finding)" :aria-label="`第${at + 1}条是否采纳`"
        @update:model-value="word => Object.assign(finding, answers[String(word)])" :options="optionsOf(Object.keys(answers))" />
      <el-input v-model="finding.reason" type="textarea" :rows="2" :aria-label="`第${at + 1}条的理由`"
        :placeholder="finding.partly ? '采纳和不采纳的部分及各自理由' : '采纳或不采纳的理由'" />
      <DraftButton v-if="caseId" v-model="finding.reason" :label="`${answerWord(finding)}的理由`"
        :of="{ caseId, field: 'finding', argument: finding.argument, accepted: finding.accepted, partly: finding.partly }" />
    </div>
    <el-button size="small" @click="findings = [...findings, { argument: '', accepted: false, reason: '' }]">增加一条</el-button>
  </div>
</template>

<style scoped>
.finding { display: flex; flex-direction: column; gap: 4px; margin-bottom: var(--gap-2); padding-bottom: var(--gap-2); border-bottom: 1px solid var(--line); }
</style>
