<script setup lang="ts">
import { get } from '@/api/client'
import { useLoad } from '@/ui/useLoad'

/** Links a clue to the sighting that it came from, if any. */
const props = defineProps<{ clueId: string }>()
const load = useLoad(() => get('/api/sightings', { clueId: props.clueId }))
</script>

<template>
  <p v-for="one in load.data.value?.items" :key="one.id" class="gap-below">
    <RouterLink :to="`/sightings/${one.id}`">来自现场发现{{ one.enterpriseId ? '' : '，暂无污染源档案，建立档案' }}</RouterLink>
  </p>
</template>
