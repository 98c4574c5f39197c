<script setup lang="ts">
import { get } from '@/api/client'
import PublicList, { type PublicQuery } from '@/ui/PublicList.vue'
import { paperDate, plainText } from '@/ui/format'
import YearlyTable from './YearlyTable.vue'
</script>

<template>
  <h1>行政执法统计年报</h1>
  <PublicList v-slot="{ rows }" :read="(query: PublicQuery) => get('/api/public/yearly-reports', query)" label="查找年报" example="机关名称"
    empty="暂无公开的年报。上一年的行政执法统计年报在每年1月31日前公开。">
    <details v-for="(row, at) in rows" :key="row.id" class="card" :open="at === 0">
      <summary><b>{{ plainText(row.title) }}</b> <span class="hint">{{ paperDate(row.publishedOn) }} 公开</span></summary>
      <p class="text">{{ plainText(row.words) }}</p>
      <YearlyTable v-for="sheet in row.sheets" :key="sheet.title" v-slot="{ cell }" :sheet="sheet">{{ cell.text }}</YearlyTable>
      <p class="text hint">{{ plainText(row.remarks) }}</p>
      <a :href="`/api/public/yearly-reports/${row.id}/paper`" download>下载全文</a>
    </details>
  </PublicList>
</template>

<style scoped>
summary { font-size: 18px; } .text { margin: var(--gap-3) 0; white-space: pre-wrap; line-height: 1.8; }
</style>
