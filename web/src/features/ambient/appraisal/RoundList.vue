<script setup lang="ts">
import { get } from '@/api/client'
import ListPage from '@/ui/ListPage.vue'
import RequestButton from '@/ui/RequestButton.vue'
import { useLoad } from '@/ui/useLoad'
import { byText } from '../laboratories/choices'

const stations = useLoad(() => get('/api/laboratories'), false)
</script>

<template>
  <ListPage name="blind-rounds" path="/api/blind-rounds" search-for="名称、项目" :by-division="false" :row-path="row => `/blind-rounds/${row.id}`"
    :looks="{ revealed: { kind: 'text', text: row => row.revealed && `${row.revealed} ${row.unit}` } }"
    :empty="{ title: '暂无盲样考核', detail: '向各监测站发放同一个已知浓度的样品；标准值和各站的结果在揭晓前均不显示。' }">
    <template #actions>
      <RequestButton path="/api/blind-rounds" word="发放盲样" verb="发放" permission="writeReports" :initial="() => ({ unit: 'mg/L' })"
        :overrides="{ item: byText(stations.data.value?.flatMap(station => station.accredited)) }" opens="/blind-rounds" @open="stations.reload" />
    </template>
  </ListPage>
</template>
