<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import ListPage from '@/ui/ListPage.vue'
import { useLoad } from '@/ui/useLoad'
import { byText, useOpening } from '../laboratories/choices'

const [session, openCreated, isFormOpen] = [useSession(), useOpening('/blind-rounds'), ref(false)]
const stations = useLoad(() => get('/api/laboratories'), false)

async function openForm() {
  await stations.reload()
  isFormOpen.value = true
}
</script>

<template>
  <ListPage name="blind-rounds" path="/api/blind-rounds" search-for="名称、项目" :by-division="false" :row-path="row => `/blind-rounds/${row.id}`"
    :looks="{ revealed: { kind: 'text', text: row => row.revealed && `${row.revealed} ${row.unit}` } }"
    :empty="{ title: '暂无盲样考核', detail: '向各监测站发放同一个已知浓度的样品；标准值和各站的结果在揭晓之前都不显示。' }">
    <template v-if="session.may('writeReports')" #actions>
      <el-button type="primary" @click="openForm">发放盲样</el-button>
      <RequestForm v-model:open="isFormOpen" path="/api/blind-rounds" title="发放盲样" verb="发放" :given="{ unit: 'mg/L' }"
        :fit="{ item: byText(stations.data.value?.flatMap(station => station.accredited)) }" @done="openCreated" />
    </template>
  </ListPage>
</template>
