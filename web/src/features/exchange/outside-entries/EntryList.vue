<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="outside-entries" path="/api/outside-entries" opens-at="open" search-for="编号、系统、人员、对方编号" :row-path="row => `/outside-entries/${row.id}`"
    :shows="['title', 'dueAt', 'state', 'party', 'formName', 'persons', 'changes', 'outsideNumber']"
    :empty="{ title: '暂无待录入的事项', detail: '在“外部系统名录”中设定本局须录入的系统后，每个案件、每次检查均在此列出，并按对方的栏目排列，供复制。', from: '/outside-systems' }" />
</template>
