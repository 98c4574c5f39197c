<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
import { shownStates } from './shown'
</script>

<template>
  <ListPage name="my-penalties" path="/api/my/penalties" opens-at="all" search-for="案由、文号" :by-division="false" :row-path="row => `/my-penalties/${row.id}`"
    :looks="{ state: { words: shownStates } }" :empty="{ title: '本企业暂无公示的处罚决定', detail: '处罚决定公开后在此显示，可查看公示截止日期，并申请信用修复。' }" />
</template>
