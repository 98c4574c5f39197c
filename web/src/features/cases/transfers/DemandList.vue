<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import ListPage from '@/ui/ListPage.vue'

const session = useSession()
const router = useRouter()
const isFormOpen = ref(false)
const openDemand = (sent: unknown) => router.push(`/transfer-demands/${(sent as { id: string }).id}`)
</script>

<template>
  <ListPage name="transfer-demands" path="/api/transfer-demands" :row-path="row => `/transfer-demands/${row.id}`"
    :empty="{ title: '没有检察意见', detail: '检察院认为案件应当移送而没有移送的，在这里提出；纸质的检察意见由承办人在案件页登记。' }">
    <template #actions>
      <el-button v-if="session.may('superviseTransfers') && !session.may('readCases')" type="primary" @click="isFormOpen = true">提出检察意见</el-button>
      <RequestForm v-model:open="isFormOpen" path="/api/transfer-demands" title="建议移送的检察意见" verb="提出" next="交案件的承办人办理，移送的期限自明天起算。" @done="openDemand" />
    </template>
  </ListPage>
</template>
