<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/api/client'
import PageTitle from '@/frame/PageTitle.vue'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import InterfaceCards from './InterfaceCards.vue'
import PackageDesk from './PackageDesk.vue'

const load = useLoad(() => get('/api/packages'))
const tab = ref('packages')
</script>

<template>
  <PageTitle />
  <LoadState :load="load">
    <template #default="{ data }">
      <el-tabs v-model="tab">
        <el-tab-pane name="packages" label="数据目录和导出"><PackageDesk :tables="data.tables" /></el-tab-pane>
        <el-tab-pane name="interfaces" label="程序调用接口" lazy><InterfaceCards :has-views="data.hasViews" /></el-tab-pane>
      </el-tabs>
    </template>
  </LoadState>
</template>
