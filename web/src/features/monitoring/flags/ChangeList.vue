<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import ListPage from '@/ui/ListPage.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'

/** 判定变更, with the progress of re-reading the stored flags. */
const progress = useLoad(() => get('/api/verdict-changes/progress'))
useLive('verdict-changes', () => void progress.reload())

const progressText = computed(() => {
  if (!progress.data.value) return ''
  const { days, done, lost } = progress.data.value
  if (days === null) return '已存数据的标记尚未开始按原始报文重读。'
  const statusText = done < days ? `正在按原始报文重读已存数据的标记：共 ${days} 天，已完成 ${done} 天。` : '已存数据的标记已全部核对。'
  return lost ? `${statusText}有 ${lost} 个值的原始报文已删除或无法解析，按存疑处理；搜索“读不到”可列出。` : statusText
})
</script>

<template>
  <ListPage name="verdict-changes" path="/api/verdict-changes" search-for="企业、排放口、变化" :row-path="row => `/verdict-changes/${row.id}`"
    :empty="{ title: '暂无判定变更', detail: '数据标记重读或登记设备自定标记的含义后，结果不同的判定按排放口和日期在此列出。' }">
    <template #above><p v-if="progressText" class="hint note inset" role="status">{{ progressText }}</p></template>
  </ListPage>
</template>
