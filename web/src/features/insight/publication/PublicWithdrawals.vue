<script setup lang="ts">
import { get } from '@/api/client'
import { paperDate, plainText } from '@/ui/format'
import PublicList, { type PublicQuery } from '@/ui/PublicList.vue'
</script>

<template>
  <p><RouterLink to="/decisions">‹ 全部处罚决定</RouterLink></p>
  <h1>撤回说明</h1>
  <p class="hint">公开的决定被变更、撤销、确认违法或无效的，依照《行政处罚法》第四十八条撤回，并在此说明理由。</p>
  <PublicList v-slot="{ rows }" :read="(query: PublicQuery) => get('/api/public/decisions/withdrawn', query)" label="查找撤回说明" example="决定书文号" empty="暂无撤回的处罚决定。">
    <article v-for="row in rows" :key="row.id" class="card">
      <RouterLink :to="`/decisions/${row.id}`"><b>{{ row.number }}</b></RouterLink>
      <p>{{ plainText(row.reason ?? '') }}</p>
      <p class="hint">{{ row.agency }} · {{ paperDate(row.decidedOn) }} 作出<template v-if="row.withdrawnAt"> · {{ paperDate(row.withdrawnAt) }} 撤回</template></p>
    </article>
  </PublicList>
</template>
