<script setup lang="ts">
import RequestButton from '@/ui/RequestButton.vue'
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="leaderless-cases" path="/api/leaderless-cases" search-for="成立专案组的人" :by-division="false"
    :empty="{ title: '每件保密专案都有在任的负责人', detail: '负责人离岗、调走、代理到期或账号停用后，相关专案在此列出。' }">
    <template #above>
      <p class="hint note inset">以下专案组中已无在任的局领导，案件无人审批，期限仍在计算。接任后方可查看案情。</p>
    </template>
    <template #row-actions="{ row }">
      <RequestButton :path="`/api/leaderless-cases/${row.id}/take-over`" word="接任" title="接任保密专案的负责人" size="small"
        next="您将加入专案组，理由记入专案的办理记录和审计记录。" @done="$router.push(`/special-cases/${row.id}`)" />
    </template>
  </ListPage>
</template>
