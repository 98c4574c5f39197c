<script setup lang="ts">
import { call, downloadList } from '@/api/client'
import type { RowOf } from '@/api/served'
import { useDivisions } from '@/frame/divisions'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import { perform } from '@/ui/feedback'

/** 信息待补全: lists sources that lack details needed on papers. They can be completed one by one, or all in one spreadsheet. */
const session = useSession()
const divisions = useDivisions()
type Row = RowOf<'/api/sources/incomplete'>
const recordedText = (row: Row) => [row.recorded?.address, row.recorded?.legalRepresentative].filter(Boolean).join('，') || '没有'
const recordedColumn = { key: 'recorded', label: '检查笔录中的地址、法定代表人', minWidth: 220, text: recordedText }
const looks = { name: { minWidth: 235 }, lacks: { minWidth: 370 }, divisionName: { label: '区划', text: (row: Row) => row.divisionName } }
const downloadSheet = () => perform(() => downloadList('/api/sources/incomplete', { ...divisions.scope, format: 'xlsx' }))
const fillableRows = (rows: Row[]) => rows.filter(row => row.recorded)

async function fillFromRecords(rows: Row[], reload: () => Promise<void>) {
  await perform(() => call('POST', '/api/sources/incomplete/from-records', { ids: fillableRows(rows).map(row => row.id) }), '已按笔录补全')
  await reload()
}
</script>

<template>
  <ListPage name="incomplete-sources" path="/api/sources/incomplete"
    :looks="looks" :adds="{ after: 'lacks', column: session.may('keepSources') ? recordedColumn : undefined }"
    search-for="名称片段、信用代码"
    :selectable="session.may('keepSources')" :row-path="row => `/sources/${row.id}${session.may('keepSources') ? '?edit=basic' : ''}`"
    :empty="{ title: '暂无待补全的企业', detail: '缺少地址、法定代表人、信用代码，或仅登记厂区名称的企业在此列出。' }">
    <template #actions>
      <template v-if="session.may('keepSources')">
        <el-button type="primary" @click="downloadSheet">下载补全表</el-button>
        <el-button @click="$router.push('/sources/import?kind=enterprises')">导入补全表</el-button>
      </template>
    </template>
    <template v-if="session.may('keepSources')" #row-actions="{ row, reload }">
      <el-button v-if="row.recorded" size="small" :title="row.recorded.record" @click="fillFromRecords([row], reload)">按笔录补全</el-button>
    </template>
    <template #bulk="{ rows, reload }">
      <el-button type="primary" size="small" :disabled="!fillableRows(rows).length"
        @click="fillFromRecords(rows, reload)">按笔录补全 {{ fillableRows(rows).length }} 家</el-button>
    </template>
    <template #above>
      <p class="said muted inset">告知书和决定书须载明以下内容。可点击列表逐家补全，或下载补全表填写后导入，未填写的单元格不改变档案。</p>
    </template>
  </ListPage>
</template>
