<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import ClueCurves from '@/features/monitoring/morning/ClueCurves.vue'
import { useLoad } from '@/ui/useLoad'
import { numberText } from '@/ui/format'

/** The models behind a clue, each with its gravest hit. */
const props = defineProps<{ id: string }>()
const { data } = useLoad(() => get(`/api/model-clues/${props.id}/hits`))
const hits = computed(() => (data.value ?? []).filter((hit, at, all) => all.findIndex(other => other.code === hit.code) === at))
const findingIds = computed(() => data.value?.flatMap(hit => hit.hitId ?? []) ?? [])
</script>

<template>
  <p v-if="hits.length" class="hits">
    <span class="hint">命中的模型（权重×得分）</span>
    <span v-for="hit in hits" :key="hit.code">
      <template v-if="hit.hitId"><RouterLink :to="`/findings/${hit.hitId}`">{{ hit.name }}</RouterLink> {{ numberText(hit.part, 2) }}</template>
      <template v-else>{{ hit.name }}</template>
    </span>
  </p>
  <ClueCurves v-if="findingIds.length" :finding-ids="findingIds" />
</template>

<style scoped>
.hits { display: flex; flex-wrap: wrap; align-items: baseline; gap: var(--gap-1) var(--gap-4); margin-top: var(--gap-3); }
</style>
