<script setup lang="ts">
import { get } from '@/api/client'
import { paperDate, plainText } from '@/ui/format'
import PublicList, { type PublicQuery } from '@/ui/PublicList.vue'
</script>

<template>
  <h1>行政处罚决定</h1>
  <p class="hint">公示期满或完成信用修复的决定不再列出；被变更、撤销的决定见<RouterLink to="/withdrawals">撤回说明</RouterLink>。</p>
  <PublicList v-slot="{ rows }" :read="(query: PublicQuery) => get('/api/public/decisions', query)" label="查找处罚决定" example="当事人名称、统一社会信用代码、文号、违法行为"
    empty="暂无公开的处罚决定。决定作出后依法在此公开，可按当事人、文号查找。">
    <article v-for="row in rows" :key="row.id" class="card">
      <RouterLink :to="`/decisions/${row.id}`"><b>{{ plainText(row.party) }}</b> {{ row.number }}</RouterLink>
      <p>{{ plainText(row.cause) }}；{{ row.result }}</p><p class="hint">{{ row.agency }} · {{ paperDate(row.decidedOn) }} 作出</p>
    </article>
  </PublicList>
</template>
