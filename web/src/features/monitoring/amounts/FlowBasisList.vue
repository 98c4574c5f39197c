<script setup lang="ts">
import { ref } from 'vue'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import FlowBasis from './FlowBasis.vue'
import FlowBasisDialog from './FlowBasisDialog.vue'

/** List of gas outlets with their flow basis, which can be recorded for many outlets at once. */
const session = useSession()
const dialog = ref<InstanceType<typeof FlowBasisDialog>>()
</script>

<template>
  <ListPage name="flow-bases" path="/api/flow-bases" opens-at="open" search-for="企业、排放口" :row-title="row => `${row.enterpriseName} ${row.name}`"
    :empty="{ title: '暂无监测流量的废气排放口', detail: '废气排放口接入数采仪并登记流量因子后，在此登记流量基准。' }">
    <template v-if="session.may('editSources')" #bulk="{ rows, reload }">
      <el-button type="primary" @click="dialog?.begin(rows.map(row => row.id), reload)">登记流量基准</el-button>
    </template>
    <template #drawer="{ row }"><FlowBasis :key="row.id" :outlet="row.id" /></template>
    <template #above><FlowBasisDialog ref="dialog" /></template>
  </ListPage>
</template>
