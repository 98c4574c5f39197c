<script setup lang="ts">
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'

const session = useSession()
</script>

<template>
  <ListPage name="quality-bulletins" path="/api/quality-bulletins" opens-at="all" :row-path="row => `/quality-bulletins/${row.id}`" search-for="名称、文号"
    :empty="{ title: '暂无通报', detail: '在“区县排名”中选择已结束的月份或年份，点击“起草通报”。' }">
    <template #actions><el-button v-if="session.may('writeReports')" type="primary" @click="$router.push('/quality-ranks')">从排名起草</el-button></template>
  </ListPage>
</template>
