<script setup lang="ts">
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { paperDate, plainText } from '@/ui/format'

const route = useRoute()
const load = useLoad(() => get(`/api/public/typical-cases/${String(route.params.id)}`))
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data: { text, withdrawnReason } }">
      <p><RouterLink to="/typical-cases">‹ 全部典型案例</RouterLink></p>
      <article v-if="text">
        <h1>{{ plainText(text.title) }}</h1>
        <p class="hint">{{ text.cause }} · {{ text.agency }} · {{ paperDate(text.publishedAt) }} 发布</p>
        <h2>基本案情</h2><p class="text">{{ plainText(text.facts) }}</p>
        <h2>查处情况</h2><p class="text">{{ plainText(text.handling) }}</p>
        <h2>案件启示</h2><p class="text">{{ plainText(text.lesson) }}</p>
        <p class="no-print"><RouterLink :to="{ path: '/proof', query: { sha256: text.sha256 } }">核验是否被改动</RouterLink></p>
      </article>
      <article v-else><h1>案例已撤下</h1><p class="text">{{ withdrawnReason }}</p></article>
    </template>
  </LoadState>
</template>

<style scoped>
article { max-width: 760px; margin-top: var(--gap-3); } h1 { font-size: 26px; } h2 { margin: var(--gap-6) 0 0; font-size: 19px; }
.text { margin: var(--gap-2) 0 var(--gap-4); font-size: 16px; line-height: 1.9; white-space: pre-wrap; overflow-wrap: anywhere; }
</style>
