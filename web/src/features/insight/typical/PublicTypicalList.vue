<script setup lang="ts">
import { get } from '@/api/client'
import { paperDate, plainText } from '@/ui/format'
import PublicList, { type PublicQuery } from '@/ui/PublicList.vue'
</script>

<template>
  <h1>典型案例</h1>
  <PublicList v-slot="{ rows }" :read="(query: PublicQuery) => get('/api/public/typical-cases', query)" label="查找典型案例" example="违法行为、污染物、法律条文"
    empty="尚未发布典型案例。">
    <article v-for="row in rows" :key="row.id" class="card">
      <RouterLink :to="`/typical-cases/${row.id}`"><b>{{ plainText(row.title) }}</b></RouterLink>
      <p class="lesson">{{ plainText(row.lesson) }}</p>
      <p class="hint">{{ row.cause }} · {{ row.agency }} · {{ paperDate(row.publishedAt) }} 发布</p>
    </article>
  </PublicList>
</template>

<style scoped>
.lesson { display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 2; overflow: hidden; margin: var(--gap-2) 0; }
</style>
