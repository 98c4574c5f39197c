<script setup lang="ts">
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import DecideMany from './DecideMany.vue'

const session = useSession()
</script>

<template>
  <ListPage name="site-suspects" path="/api/site-suspects" opens-at="waiting" search-for="站点名称" :row-path="row => `/site-suspects/${row.id}`"
    :selectable="session.may('reviewData')"
    :empty="{ title: '暂无可疑数据', detail: '每天结束后筛查空气站的小时值：颗粒物倒挂、长时间不变或与周边相差悬殊的数据，核实后方计入排名。' }">
    <template #bulk="{ rows, reload }">
      <DecideMany :rows="rows" valid @done="reload" /><DecideMany :rows="rows" :valid="false" @done="reload" />
    </template>
  </ListPage>
</template>
