<script setup lang="ts">
import { get } from '@/api/client'
import { useLive } from '../useLive'
import { useLoad } from '../useLoad'

/** Shows what is missing while the media server is not running, and the slot's content while it is. */
const load = useLoad(() => get('/api/media'))
useLive('settings', () => void load.reload())
</script>

<template>
  <p v-if="load.data.value?.missing" class="hint" role="status">{{ load.data.value.missing }}</p>
  <slot v-else-if="load.data.value" />
</template>
