<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="stamp-requests" path="/api/stamp-requests" search-for="文书、文号、当事人、人员" :row-path="row => `/stamp-requests/${row.id}`"
    :looks="{ waiting: { hidden: true } }"
    :empty="{ title: '暂无用印记录', detail: '启用电子印章后，须送达的文书制作后即在此列出。' }" />
</template>
