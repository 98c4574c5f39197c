<script setup lang="ts">
import { call } from '@/api/client'
import type { RowOf } from '@/api/served'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import { perform } from '@/ui/feedback'

/** 区划待核对: sources whose position lies in another county than their file says. */
const session = useSession()
type Row = RowOf<'/api/sources/misplaced'>

async function settle(rows: Row[], keep: boolean, reload: () => Promise<void>) {
  await perform(() => call('POST', '/api/sources/misplaced/settle', { ids: rows.map(row => row.id), keep }), keep ? '已记为坐标已核实' : '已改为坐标所在的区划')
  await reload()
}
</script>

<template>
  <ListPage name="misplaced-sources" path="/api/sources/misplaced" search-for="名称片段" :selectable="session.may('keepSources')"
    :row-path="row => `/sources/${row.id}`" :empty="{ title: '暂无待核对的企业', detail: '载入或更换边界后，坐标位于其他区县的企业在此列出。' }">
    <template #above>
      <p class="said muted inset">勾选企业后办理。更改区划时，排放口和设备随之变更；已有的线索和案件仍由原单位办理。</p>
    </template>
    <template #bulk="{ rows, reload }">
      <el-button type="primary" size="small" @click="settle(rows, false, reload)">改为坐标所在的区划</el-button>
      <el-button size="small" @click="settle(rows, true, reload)">保持不变</el-button>
    </template>
  </ListPage>
</template>
