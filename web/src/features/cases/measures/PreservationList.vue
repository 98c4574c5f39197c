<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="preservations" path="/api/preservations" :row-path="row => `/preservations/${row.id}`" search-for="当事人、文号"
    :shows="['partyName', 'number', 'state', 'dueAt', 'things', 'inEffectAt', 'disposal']"
    :empty="{ title: '暂无先行登记保存', detail: '如证据可能灭失或以后难以取得，承办人在案件页点击“提请先行登记保存”；处理期限在此跟踪。', from: '/cases' }" />
</template>
