<script setup lang="ts">
import { get } from '@/api/client'
import { words } from '@/api/words'
import OverviewPanel from '@/features/platform/overview/OverviewPanel.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'

/** 生态环境部门掌握的情况: each plant's file as officers see it, and the orders, cases and credit ratings on record. */
const load = useLoad(async () => {
  const [sources, orders, cases, ratings] = await Promise.all([
    get('/api/sources', { size: 50 }), get('/api/orders', { size: 1 }), get('/api/my/cases', { size: 1 }), get('/api/credit-ratings', { size: 50 }),
  ])
  return { sources: sources.items, orders: orders.total, cases: cases.total, ratings: ratings.items }
})
const ratingOf = (id: string) => load.data.value?.ratings.find(one => one.enterpriseId === id)
</script>

<template>
  <OverviewPanel title="生态环境部门掌握的本单位情况" :load="load">
    <template #default="{ data }">
      <ul>
        <li v-for="one in data.sources" :key="one.id">
          <RouterLink :to="`/sources/${one.id}`">{{ plainText(one.name) }} 档案</RouterLink>
          <StateTag :word="one.condition" :tone="one.conditionTone" />
          <RouterLink v-if="ratingOf(one.id)" :to="`/credit/${ratingOf(one.id)!.id}`">
            <StateTag v-bind="words.CreditLevel[ratingOf(one.id)!.level]" /> {{ ratingOf(one.id)!.year }} 年度信用
          </RouterLink>
        </li>
      </ul>
      <p class="counts">
        <RouterLink to="/orders">督办 {{ data.orders }} 件</RouterLink><RouterLink to="/my-cases">案件 {{ data.cases }} 件</RouterLink>
        <RouterLink to="/verdicts">超标判定</RouterLink><RouterLink to="/receipts">报送回执</RouterLink>
      </p>
      <p class="hint">档案里的内容与实际不符的，可在档案中登记本单位的说法，两种说法会并列。</p>
    </template>
  </OverviewPanel>
</template>

<style scoped>
ul { margin: 0; padding: 0; overflow-y: auto; list-style: none; }
li { display: flex; flex-wrap: wrap; gap: 4px var(--gap-3); padding: 8px 14px; border-top: 1px solid var(--line); }
.counts { display: flex; flex-wrap: wrap; gap: var(--gap-2) var(--gap-4); padding: 8px 14px; border-top: 1px solid var(--line); }
.hint { padding: 0 14px 10px; }
</style>
