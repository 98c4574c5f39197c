<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
import ConversationView from './ConversationView.vue'
</script>

<template>
  <ListPage name="conversations" path="/api/conversations" :by-division="false" search-for="命令、MN、发送人" :row-title="row => row.title"
    :empty="{ title: '尚未下发命令', detail: '打开一台在线数采仪，在“下发命令”中选择命令发送，每一步交互均在此记录。', from: '/links' }">
    <template #drawer="{ row }"><ConversationView :row="row" /></template>
  </ListPage>
</template>
