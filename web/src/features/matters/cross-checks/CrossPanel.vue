<script setup lang="ts">
import { get } from '@/api/client'
import MorningPanel from '@/features/monitoring/morning/MorningPanel.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'

/** In a bureau without loggers, shows 今日核实 on the workbench while the imported tables yield open hits. */
const { data, reload } = useLoad(() => get('/api/cross-hits', { state: 'open', size: 1 }))
useLive('cross-hits', () => void reload())
</script>

<template>
  <MorningPanel v-if="data?.total" />
</template>
