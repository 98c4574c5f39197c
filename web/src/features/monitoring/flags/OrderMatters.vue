<script setup lang="ts">
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'

/** An order and the matters that resulted from it, as far as the user may see them. */
const props = defineProps<{ id: string, number: string }>()
const load = useLoad(async () => {
  const { hits, related } = await get('/api/search/matters', { q: props.number })
  return [...hits, ...related].filter(matter => matter.id !== props.id)
})
</script>

<template>
  <RouterLink :to="`/orders/${id}`">督办单 {{ number }}</RouterLink>
  <LoadState :load="load">
    <template #default="{ data }">
      <ul>
        <li v-for="matter in data" :key="matter.id">
          <RouterLink :to="matter.path">{{ matter.kind }} {{ matter.title }}</RouterLink>（{{ matter.state }}）
        </li>
        <li v-if="!data.length" class="hint">在您能查看的范围内，无由此产生的线索或案件。</li>
      </ul>
    </template>
  </LoadState>
</template>
