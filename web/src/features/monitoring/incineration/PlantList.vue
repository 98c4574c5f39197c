<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
import StateTag from '@/ui/StateTag.vue'
import { levelTone } from './plant'
</script>

<template>
  <ListPage name="plants" path="/api/incineration/plants" search-for="焚烧厂名称" :row-path="row => `/incineration/${row.id}`"
    :lead="({ rows, say }) => rows && say('今日已收到的数据中，未出现低炉温或日均值高于限值',
      [rows.filter(row => row.low).length, '家焚烧厂今日出现低炉温'], [rows.filter(row => row.over).length, '家今日均值高于限值']) + '。'"
    :looks="{
      live: { text: row => `${row.live} / ${row.furnaces} 台` },
      low: { label: '今日低温次数' },
      accountLevel: { label: '豁免时长' },
      over: { text: row => (row.over ? `${row.over} 个因子` : '无') },
      exceedanceDays: { text: row => `${row.exceedanceDays} 天` },
    }"
    :empty="{ title: '暂无焚烧厂', detail: '排放口执行 GB 18485 或 GB 18484 的企业在此列出。点击企业名称查看炉温和工况标记的豁免时长。' }">
    <template #cell-low="{ row }"><StateTag :word="`${row.low} 次`" :tone="row.low > row.allowed ? 'bad' : row.low >= 3 ? 'near' : 'good'" /></template>
    <template #cell-accountLevel="{ row }">
      <StateTag :word="row.accountLevel ? `已过 ${row.accountLevel}%` : '未达预警'" :tone="levelTone(row.accountLevel)" />
    </template>
  </ListPage>
</template>
