<script setup lang="ts">
import { get } from '@/api/client'
import PublicList, { type PublicQuery } from '@/ui/PublicList.vue'
import { paperDate, plainText } from '@/ui/format'
</script>

<template>
  <h1>专项检查计划</h1>
  <PublicList v-slot="{ rows }" :read="(query: PublicQuery) => get('/api/public/campaigns', query)" label="查找专项检查" example="检查的名称"
    empty="暂无公布的专项检查。专项检查经批准、备案后在此公布。">
    <article v-for="row in rows" :key="row.id" class="card">
      <h2>{{ plainText(row.title) }}</h2>
      <p>{{ row.area }}，{{ paperDate(row.approval.from) }} 至 {{ paperDate(row.approval.until) }}</p>
      <p class="text">{{ plainText(row.notice.text) }}</p>
      <p class="hint">
        {{ plainText(row.approval.by) }}于 {{ paperDate(row.approval.on) }} {{ row.approval.fromAbove ? '部署' : '批准' }}（{{ plainText(row.approval.number) }}） ·
        {{ paperDate(row.notice.on) }} 公布
      </p>
    </article>
  </PublicList>
</template>

<style scoped>
h2 { font-size: 18px; } .text { margin: var(--gap-3) 0; white-space: pre-wrap; line-height: 1.8; }
</style>
