<script setup lang="ts">
/** The enterprise's own cases, from the first paper served on it. */
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="my-cases" path="/api/my/cases" search-for="案由" :by-division="false" :row-path="row => `/my-cases/${row.id}`"
    :shows="['title', 'outcome', 'stateWord', 'waiting', 'noticeReceivedOn', 'statementDue']"
    :looks="{ title: { text: row => `${row.title}（${row.actFrom}${row.actTo === row.actFrom ? '' : ' 起'}）` } }"
    :empty="{ title: '暂无案件', detail: '生态环境部门向本企业送达文书后，可在此查看文书、陈述申辩。' }" />
</template>
