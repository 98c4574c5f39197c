<script setup lang="ts">
import { get } from '@/api/client'
import PublicList, { type PublicQuery } from '@/ui/PublicList.vue'
import StateTag from '@/ui/StateTag.vue'
import { plainText } from '@/ui/format'

/** 查企业: enterprises with automatic monitoring. Those above a limit are listed first. */
const read = (query: PublicQuery) => get('/api/public/sources', query)
</script>

<template>
  <h1>查企业</h1>
  <p class="hint">可在此查询已安装自动监测设备企业的当前排放、近 30 天排放情况及所受处理。</p>
  <PublicList v-slot="{ rows }" :read="read" label="查找企业" example="企业名称、区县、行业" empty="暂无安装自动监测设备的企业。">
    <RouterLink v-for="row in rows" :key="row.id" :to="`/sources/${row.id}`" class="card">
      <b>{{ plainText(row.name) }}</b>
      <StateTag :word="row.standing" :tone="row.standing === '高于限值' ? 'bad' : row.standing === '正常' ? 'good' : 'plain'" />
      <span class="hint at-end">{{ row.divisionName }} · {{ row.industryName }}</span>
    </RouterLink>
  </PublicList>
</template>

<style scoped>
a.card { display: flex; flex-wrap: wrap; align-items: center; gap: 4px var(--gap-3); color: var(--ink); }
a.card:hover { border-color: var(--accent); text-decoration: none; }
a b { font-size: 16px; }
@media (max-width: 600px) { a .hint { margin-left: 0; } }
</style>
