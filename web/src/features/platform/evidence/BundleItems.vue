<script setup lang="ts">
import { computed } from 'vue'
import StateTag from '@/ui/StateTag.vue'
import { fullText, plainText } from '@/ui/format'
import type { BundleReport } from './check'
import { itemStates } from './words'

/** Shows for each item of a bundle whether it is intact, since when, and who handled it. Items that are not intact come first. */
const props = defineProps<{ report: BundleReport }>()

const items = computed(() => [...props.report.items].sort((a, b) => Number(a.state === 'whole') - Number(b.state === 'whole')))
const steps = computed(() => props.report.description?.custody.filter(step => step.ofAll) ?? [])
const listPeople = (laterSteps: readonly { who: string }[]) => plainText([...new Set(laterSteps.map(step => step.who))].join('、'))
</script>

<template>
  <ul v-if="items.length" class="items unmarked gap-below" aria-label="材料">
    <li v-for="item in items" :key="item.file">
      <p>
        <StateTag v-bind="itemStates[item.state]" /> <b>{{ plainText(item.name) }}</b> {{ item.kind }}
        <span v-if="item.since">{{ item.state === 'whole' ? `自 ${fullText(item.since)} 起未被改动` : `存证于 ${fullText(item.since)}` }}</span>
      </p>
      <p v-if="item.facts.length">{{ plainText(item.facts.map(fact => `${fact.label}：${fact.text}`).join('；')) }}</p>
      <p v-for="step in item.entered" :key="step.index" class="hand">{{ fullText(step.at) }} {{ plainText(`${step.who} ${step.what}`) }}</p>
      <p v-if="item.later[0]" class="hand">此后 {{ item.later.length }} 步，自序号 {{ item.later[0].index }} 起：{{ listPeople(item.later) }}</p>
    </li>
  </ul>
  <template v-if="report.description">
    <h3>办理和导出记录</h3>
    <p v-for="step in steps" :key="step.index" class="hand">{{ fullText(step.at) }} {{ plainText(`${step.who} ${step.what}`) }}（序号 {{ step.index }}）</p>
    <p class="hand">{{ fullText(report.description.handedOutAt) }} {{ plainText(report.description.handedOutBy) }} 导出本包</p>
  </template>
</template>

<style scoped>
li { padding: var(--gap-2) 0; border-top: 1px solid var(--line); }
p { margin: 2px 0; overflow-wrap: anywhere; }
b + span, .hand { color: var(--ink-2); font-size: var(--text-table); }
</style>
