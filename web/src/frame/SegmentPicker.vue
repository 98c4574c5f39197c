<script setup lang="ts">
import { getAll } from '@/api/client'
import { useLoad } from '@/ui/useLoad'
import { useDivisions } from './divisions'

/** Narrows every list and total to the sources that have a given label. */
const divisions = useDivisions()
const labels = useLoad(() => getAll('/api/labels'), false)
</script>

<template>
  <el-select v-model="divisions.segment" clearable filterable placeholder="全部污染源" aria-label="污染源标签：各列表和统计仅显示带该标签的污染源" size="small" class="segment"
    :value-on-clear="''" no-data-text="暂无标签，可在“企业”列表上方保存标签" @visible-change="(open: boolean) => open && labels.reload()">
    <el-option v-for="label in labels.data.value" :key="label.id" :value="label.name" :label="label.name" />
  </el-select>
</template>

<style scoped>
.segment { width: 128px; }
@media (max-width: 720px) { .segment { display: none; } }
</style>
