<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="outside-entries" path="/api/outside-entries" search-for="编号、系统、人员、对方编号" :row-path="row => `/outside-entries/${row.id}`"
    :shows="['title', 'dueAt', 'state', 'party', 'formName', 'persons', 'changes', 'outsideNumber']"
    :empty="{ title: '没有要录入的事项', detail: '在“外部系统名录”写明本局须录入哪些系统以后，每个案件、每次检查都会列在这里，并按对方的栏目排好供复制。', from: '/outside-systems' }" />
</template>
