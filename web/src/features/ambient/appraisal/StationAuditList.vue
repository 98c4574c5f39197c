<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import ListPage from '@/ui/ListPage.vue'
import { useLoad } from '@/ui/useLoad'
import { today } from '@/ui/format'
import { byName, useOpening } from '../laboratories/choices'

const [session, openCreated, isFormOpen] = [useSession(), useOpening('/station-audits'), ref(false)]
const stations = useLoad(() => get('/api/laboratories'), false)

async function openForm() {
  await stations.reload()
  isFormOpen.value = true
}
</script>

<template>
  <ListPage name="station-audits" path="/api/station-audits" search-for="监测站、核查人" :row-path="row => `/station-audits/${row.id}`"
    :empty="{ title: '暂无质量核查', detail: '上级核查监测站的能力和记录，反馈问题，监测站整改后复核。' }">
    <template v-if="session.may('writeReports')" #actions>
      <el-button type="primary" @click="openForm">登记核查</el-button>
      <RequestForm v-model:open="isFormOpen" path="/api/station-audits" title="登记核查" verb="登记" :given="{ day: today() }"
        :fit="{ laboratoryId: byName(stations.data.value) }" @done="openCreated" />
    </template>
  </ListPage>
</template>
