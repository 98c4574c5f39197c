<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { trusts } from '@/features/monitoring/verdicts/verdict'
import StateTag from '@/ui/StateTag.vue'
import { paperDate } from '@/ui/format'

/** A version of a standard: its name, its effective date, and how reliable the stored copy is. */
defineProps<{ rule: Schemas['ElementLawRule'] }>()
const trustOf = (trust: string) => trusts[trust === 'text' || trust === 'memory' ? trust : 'secondHand']
</script>

<template>
  <span>
    <RouterLink :to="`/rules/${rule.digest}`">{{ rule.document }} {{ rule.title }}</RouterLink>，{{ paperDate(rule.from) }}起施行
    <StateTag v-bind="trustOf(rule.trust)" />
  </span>
</template>
