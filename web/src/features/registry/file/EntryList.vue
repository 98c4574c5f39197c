<script setup lang="ts">
import { shallowRef } from 'vue'
import type { RowOf } from '@/api/served'
import ListPage from '@/ui/ListPage.vue'
import type { Column } from '@/ui/list/columns'
import { entryTable, type EntryTable } from './entries'

/** Lists the entries of all files, for example all boilers or all expiring permits. */
const table = shallowRef<EntryTable>()
void entryTable().then(found => { table.value = found })
const columns: Column<RowOf<'/api/entries'>>[] = [
  { key: 'enterpriseName', label: '企业', minWidth: 210 },
  { key: 'kindName', label: '种类', sort: true, minWidth: 170 },
  { key: 'name', label: '名称或编号', sort: true, minWidth: 160 },
  { key: 'summary', label: '内容', minWidth: 320, none: '无' },
  { key: 'origin', label: '来源', minWidth: 110 },
  { key: 'renewBy', label: '最迟续期', kind: 'date', sort: true, none: '无需续期' },
  { key: 'divisionName', label: '区划', sort: true, minWidth: 130 },
]
const states = [{ key: 'renew', word: '90 天内应续期' }, { key: 'late', word: '已过续期期限' }, { key: 'silent', word: '摄像机无应答' }]
</script>

<template>
  <ListPage name="entries" path="/api/entries" topic="sources" :columns="columns" :states="states" search-for="企业、名称、编号"
    :row-path="row => `/sources/${row.enterpriseId}?part=entries`" :empty="{ title: '暂无档案条目', detail: '在企业档案的“档案内容”中登记，或从“导入”批量登记。', from: '/sources' }">
    <template #filters="{ filter }">
      <el-select v-model="filter.kind" clearable filterable placeholder="种类" aria-label="种类" class="kind"
        :options="table?.entries" :props="{ value: 'code', label: 'name' }" />
    </template>
  </ListPage>
</template>

<style scoped>
.kind { width: 180px !important; }
</style>
