<script setup lang="ts">
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import AnalysisDesk from './AnalysisDesk.vue'

const load = useLoad(() => get('/api/datasets'))
</script>

<template>
  <LoadState :load="load"><template #default="{ data }"><AnalysisDesk :datasets="data" /></template></LoadState>
</template>
