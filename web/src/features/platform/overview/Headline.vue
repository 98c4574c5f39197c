<script setup lang="ts">
import { computed } from 'vue'
import type { Answer } from '@/api/served'

/** Summarises the current state in one sentence. It says that nothing exceeds a limit only if values have arrived and all of them are judged. */
const props = defineProps<{ now: Answer<'/api/overview/today'>, as?: string }>()
const clauses = computed(() => {
  const { over, unjudged, overdue, compared } = props.now
  const parts: { text: string, figure?: { path: string, definition: string }, tone?: string }[] = []
  if (over.value) parts.push({ text: `${over.value} 个排放口当前高于限值`, figure: over, tone: 'bad' })
  if (unjudged.value) parts.push({ text: `${unjudged.value} 个排放口有数据未判定`, figure: unjudged, tone: 'near' })
  if (!parts.length) parts.push({ text: compared ? '当前无排放口高于限值' : '当前无可与限值比较的小时值' })
  return [...parts, overdue.value ? { text: `${overdue.value} 件督办逾期未反馈`, figure: overdue } : { text: '暂无逾期的督办' }] as typeof parts
})
</script>

<template>
  <component :is="as ?? 'h1'">
    <template v-for="(part, at) in clauses" :key="at">{{ at ? '，' : '' }}<RouterLink v-if="part.figure" :to="part.figure.path" :title="part.figure.definition"
      :class="part.tone">{{ part.text }}</RouterLink><template v-else>{{ part.text }}</template></template>
  </component>
</template>

<style scoped>
a { color: inherit; } .bad { color: var(--overdue-text); } .near { color: var(--near-text); }
</style>
