<script setup lang="ts">
import { call, get } from '@/api/client'
import type { Place } from '@/ui/map/reach'
import PhoneNumber from '@/ui/PhoneNumber.vue'
import { useFollowingLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'

/** Shows the grids that contain a place and who is responsible for them, the smallest grid first. */
const props = defineProps<{ place: Place }>()
const load = useFollowingLoad(() => get('/api/grids/at', { place: props.place.join(',') }))
</script>

<template>
  <div v-if="load.data.value" class="small-text" role="status">
    <p v-for="grid in load.data.value" :key="grid.id">
      <b>{{ plainText(grid.name) }}</b> 网格长 {{ plainText(grid.keeper) }}
      <PhoneNumber :phone="grid.phone" :show="async reason => (await call('POST', `/api/grids/${grid.id}/contact`, { reason })).phone" />
      <template v-if="grid.workers">，网格员 {{ plainText(grid.workers) }}</template>
    </p>
    <p v-if="load.data.value.length === 0">此处未划定网格。</p>
  </div>
</template>
