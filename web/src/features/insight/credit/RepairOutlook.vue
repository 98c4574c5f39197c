<script setup lang="ts">
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import RepairConditions from './RepairConditions.vue'

/** Shows the person who decides whether the case file meets the repair conditions today. */
const props = defineProps<{ publicationId: string }>()
const load = useLoad(() => get(`/api/publications/${props.publicationId}/repair`))
</script>

<template>
  <LoadState :load="load"><template #default="{ data }"><RepairConditions :conditions="data.conditions" /></template></LoadState>
</template>
