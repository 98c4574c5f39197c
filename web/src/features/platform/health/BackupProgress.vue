<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { sizeText } from '@/ui/format'

/** Shows the progress of a backup. If another program of the cluster is making it, only the current activity is known. */
defineProps<{ doing: string, progress: Schemas['BackupProgressView'] | null }>()
</script>

<template>
  <div role="status">
    <p>{{ progress ? `${progress.checking ? '正在逐字节核验，已核验' : '正在备份，已处理'} ${sizeText(progress.bytes)}` : doing }}。可离开本页。</p>
    <el-progress v-if="progress && progress.percent !== null" :percentage="progress.percent" :aria-label="doing" />
  </div>
</template>
