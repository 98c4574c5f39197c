<script setup lang="ts">
import { get } from '@/api/client'
import { useLoad } from '@/ui/useLoad'

/** Selects one of the colleagues who may read a paper. */
const props = defineProps<{ paperId: string }>()
const readerId = defineModel<string | null>({ required: true })
const { data, loading, problem } = useLoad(() => get(`/api/papers/${props.paperId}/readers`))
</script>

<template>
  <el-select v-model="readerId" filterable :loading="loading" :no-data-text="problem?.title" placeholder="选择人员"
    :options="data" :props="{ value: 'id', label: 'name' }" />
</template>
