<script setup lang="ts">
import { defineAsyncComponent } from 'vue'
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import Workbench from './Workbench.vue'

/** An administrator's home page: the opening guide for as long as it is in the inbox, and the workbench afterwards. */
const OpeningGuide = defineAsyncComponent(() => import('@/features/cases/guide/OpeningGuide.vue'))
const load = useLoad(() => get('/api/inbox', { kind: '开通' }))
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <OpeningGuide v-if="data.total > 0" />
      <Workbench v-else />
    </template>
  </LoadState>
</template>
