<script setup lang="ts">
import { watch } from 'vue'
import { get } from '@/api/client'
import type { QueryOf } from '@/api/served'
import LoadState from '@/ui/LoadState.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import BarRows from './BarRows.vue'

/** The mean score of the files of each county. */
const props = defineProps<{ asked: QueryOf<'/api/file-reviews/results'> }>()
const load = useLoad(() => get('/api/file-reviews/results', props.asked))
watch(() => JSON.stringify(props.asked), () => void load.reload())
useLive('file-reviews', () => void load.reload())
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <p v-if="!data[0]?.drawn.value" class="hint">该时段未抽取案卷。</p>
      <BarRows v-else label="各区县案卷评查平均分" :heads="['平均分', '抽取', '已评分', '重大问题']"
        :bars="data.map(row => ({ name: row.name, value: row.mean, text: `${row.mean}`, figures: [row.drawn, row.marked, row.fatal] }))" />
    </template>
  </LoadState>
</template>
