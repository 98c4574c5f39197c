<script setup lang="ts">
import { getAll } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { paperDate, plainText } from '@/ui/format'

/** Environmental service bodies that may not be chosen now, and why. */
const load = useLoad(() => getAll('/api/public/barred'))
</script>

<template>
  <h1>禁入机构</h1>
  <p class="hint">因弄虚作假等被列入禁入的第三方环保服务机构；禁入期内不能为本地企业提供监测、运维和评价服务。</p>
  <LoadState :load="load">
    <template #default="{ data }">
      <p v-if="data.length === 0" class="card gap-above">暂无禁入的机构。</p>
      <article v-for="row in data" :key="row.id" class="card gap-above">
        <b>{{ plainText(row.name) }}</b>
        <p>{{ plainText(row.barredFor) }}</p>
        <p v-if="row.barredOn" class="hint">{{ paperDate(row.barredOn) }} 至 {{ row.barredUntil && paperDate(row.barredUntil) }}</p>
      </article>
    </template>
  </LoadState>
</template>
