<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import FileLinks from '@/ui/FileLinks.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText, shortText } from '@/ui/format'
import MatterCharts from './MatterCharts.vue'

/** For a clue: the curves of its findings (the most severe finding comes first) and the enterprise's answers about them. */
const props = defineProps<{ findingIds: readonly string[] }>()
const { data } = useLoad(() => get(`/api/findings/${props.findingIds[0]!}/history`))
const matter = computed(() => data.value && {
  outletId: data.value.outletId,
  factor: data.value.hits.find(hit => hit.id === props.findingIds[0])?.factor ?? '',
  hits: data.value.hits.filter(hit => props.findingIds.includes(hit.id)),
})
const answeredQuestions = computed(() => data.value?.questions.filter(one => one.answeredAt) ?? [])
</script>

<template>
  <div v-if="matter">
    <MatterCharts :matter="matter" />
    <div v-for="one in answeredQuestions" :key="one.path">
      <RouterLink :to="one.path">企业答复</RouterLink>（{{ shortText(one.answeredAt!) }}，称{{ one.cause }}）：{{ plainText(one.answer ?? '') }}
      <FileLinks v-if="one.fileIds.length" :ids="one.fileIds" />
    </div>
  </div>
</template>
