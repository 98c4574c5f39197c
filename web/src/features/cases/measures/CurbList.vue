<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="curbs" path="/api/curbs" :row-path="row => `/curbs/${row.id}`" search-for="当事人、文号"
    :shows="['partyName', 'number', 'kind', 'state', 'dueAt', 'inEffectAt', 'endedOn', 'followedUpOn']"
    :empty="{ title: '暂无限产停产', detail: '如处罚决定含限制生产或停产整治，由负责人在案件页点击“责令限产停产”。', from: '/cases' }" />
</template>
