<script setup lang="ts">
import { ref } from 'vue'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import BeginTracing from './BeginTracing.vue'

/** Rises in concentration at air stations and river sections, and the suspects of each. */
const session = useSession()
const isFormOpen = ref(false)
</script>

<template>
  <ListPage name="tracings" path="/api/tracings" search-for="站点、因子、企业" :row-path="row => `/tracings/${row.id}`"
    :empty="{ title: '暂无溯源', detail: '空气站或河流断面明显升高时，系统按风向、河流和排放数据排出嫌疑源；也可自行选择站点和时段发起。' }">
    <template #actions>
      <template v-if="session.may('checkOrders')">
        <el-button type="primary" @click="isFormOpen = true">发起溯源</el-button>
        <BeginTracing v-model:open="isFormOpen" @done="id => $router.push(`/tracings/${id}`)" />
      </template>
    </template>
  </ListPage>
</template>
