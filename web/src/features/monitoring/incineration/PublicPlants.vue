<script setup lang="ts">
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'

/** Public list of the plants that publish their emissions. */
const load = useLoad(() => get('/api/public/incineration'))
</script>

<template>
  <h1>垃圾焚烧公开</h1>
  <p class="hint">生活垃圾、危险废物焚烧厂的炉膛温度和主要污染物小时均值、日均值，由自动监测设备实时上传，未经人工审核，仅供公众监督。</p>
  <LoadState :load="load">
    <template #default="{ data }">
      <p v-if="data.length === 0" class="card empty">暂无公开的焚烧厂。焚烧厂联网后在此公开。</p>
      <ul v-else class="in-column unmarked gap-above">
        <li v-for="one in data" :key="one.id" class="card">
          <RouterLink :to="`/incineration/${one.id}`"><b>{{ plainText(one.name) }}</b></RouterLink> <span class="hint">{{ one.division }}</span>
        </li>
      </ul>
    </template>
  </LoadState>
</template>

<style scoped>
.empty { padding: var(--gap-6); }
</style>
