<script setup lang="ts">
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'

const session = useSession()
</script>

<template>
  <ListPage name="returned-rows" path="/api/returned-rows" :row-path="row => `/returned-rows/${row.id}`" search-for="事项、报表、批次"
    :empty="{ title: '暂无被退回的事项', detail: '导入平台的回执后，被退回的记录将显示在本页和承办人的待办中。', from: '/upward-batches' }">
    <template #actions><RouterLink v-if="session.may('reportUpward')" to="/upward-receipts">导入回执</RouterLink></template>
  </ListPage>
</template>
