<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { sizeText } from '@/ui/format'

/** How far a backup has come. Another program of a cluster may be making it: then only what is being done is known. */
defineProps<{ doing: string, progress: Schemas['BackupProgressView'] | null }>()
</script>

<template>
  <div role="status">
    <p>{{ progress ? `${progress.checking ? '正在逐字节核验，已核验' : '正在备份，已处理'} ${sizeText(progress.bytes)}` : doing }}。可以离开本页。</p>
    <el-progress v-if="progress && progress.percent !== null" :percentage="progress.percent" :aria-label="doing" />
  </div>
</template>
