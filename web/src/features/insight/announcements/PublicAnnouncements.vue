<script setup lang="ts">
import { get } from '@/api/client'
import { paperDate, plainText } from '@/ui/format'
import PublicList, { type PublicQuery } from '@/ui/PublicList.vue'
</script>

<template>
  <h1>听证和送达公告</h1>
  <PublicList v-slot="{ rows }" :read="(query: PublicQuery) => get('/api/public/announcements', query)" label="查找公告" example="当事人名称、文号"
    empty="暂无公告。公开举行的听证和以公告方式送达的文书在此公布，到期撤下。">
    <article v-for="row in rows" :key="row.id" class="card">
      <h2>{{ plainText(row.title) }}</h2>
      <p class="text">{{ plainText(row.text) }}</p>
      <p class="hint">
        {{ row.agency }} · {{ paperDate(row.postedAt) }} 发布 · 公告至 {{ paperDate(row.lastDay) }} ·
        <RouterLink class="no-print" :to="{ path: '/proof', query: { sha256: row.sha256 } }">核验是否被改动</RouterLink>
      </p>
    </article>
  </PublicList>
</template>

<style scoped>
h2 { font-size: 18px; } .text { margin: var(--gap-3) 0; white-space: pre-wrap; line-height: 1.8; }
</style>
