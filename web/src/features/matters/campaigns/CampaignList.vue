<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import RequestButton from '@/ui/RequestButton.vue'
import ListPage from '@/ui/ListPage.vue'
import { useLoad } from '@/ui/useLoad'

/** Lists campaigns and rounds with their results for comparison. */
const totals = useLoad(() => get('/api/campaigns/totals'))
const totalsById = computed(() => new Map(totals.data.value?.map(one => [one.campaignId, one])))
</script>

<template>
  <ListPage name="campaigns" path="/api/campaigns" :row-path="row => `/campaigns/${row.id}`"
    :adds="{ after: 'until', column: { key: 'id', label: '已查点位', minWidth: 190 } }"
    :empty="{ title: '暂无行动', detail: '在此组织专项执法、监督帮扶、绿色护考和排查，可确定点位、分组、查看每日进展、按周编发通报。' }">
    <template #actions="{ reload }"><RequestButton path="/api/campaigns" word="新建行动" next="创建后添加检查组和点位，再启动。" permission="dispatchTasks"
      @done="reload" /></template>
    <template #cell-id="{ row }">
      <span v-if="totalsById.get(row.id)" class="done">
        <span class="bar" aria-hidden="true"><i :style="{ width: `${totalsById.get(row.id)!.done / totalsById.get(row.id)!.points * 100}%` }" /></span>
        {{ totalsById.get(row.id)!.done }}/{{ totalsById.get(row.id)!.points }}，有问题 {{ totalsById.get(row.id)!.found }}
      </span>
      <span v-else class="hint">暂无点位</span>
    </template>
  </ListPage>
</template>

<style scoped>
.done { display: flex; align-items: center; gap: var(--gap-2); white-space: nowrap; }
.bar { width: 60px; height: 6px; border-radius: 3px; background: var(--line); overflow: hidden; }
.bar i { display: block; height: 100%; background: var(--accent); }
</style>
