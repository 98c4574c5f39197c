<script setup lang="ts">
import { useRouter } from 'vue-router'
import type { Schemas } from '@/api/served'
import RequestButton from '@/ui/RequestButton.vue'
import ListPage from '@/ui/ListPage.vue'
import ParcelSenders from './ParcelSenders.vue'

const router = useRouter()
const openParcel = (received: unknown) => router.push(`/parcels/${(received as Schemas['ReceiveParcelReceived']).id}`)
</script>

<template>
  <ListPage name="parcels" path="/api/parcels" :row-path="row => `/parcels/${row.id}`" search-for="发送方、报表"
    :empty="{ title: '尚未收到交换包', detail: '网络不通的下级单位和外地的协作单位制成交换包，拷贝后在此接收。' }">
    <template #above><ParcelSenders /></template>
    <template #actions>
      <RequestButton path="/api/parcels" word="接收交换包" permission="reportUpward" next="核验发送方、内容和序号；协作单位的线索和结果直接登记，下级的数据不会自动改动档案。" @done="openParcel" />
    </template>
  </ListPage>
</template>
