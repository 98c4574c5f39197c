<script setup lang="ts">
import { ElMessageBox } from 'element-plus'
import 'element-plus/es/components/message-box/style/css'
import { call } from '@/api/client'
import type { RowOf } from '@/api/served'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import { perform } from '@/ui/feedback'
import { queryOf } from './rule'

type Row = RowOf<'/api/case-labels'>
const session = useSession()

async function remove(row: Row, reload: () => Promise<void>) {
  const isConfirmed = await ElMessageBox.confirm(`标签“${row.name}”将从 ${row.cases} 件案件上移除，案件不受影响。`, '删除标签', {
    confirmButtonText: '删除', cancelButtonText: '取消', type: 'warning',
  }).then(() => true, () => false)
  if (!isConfirmed) return
  await perform(() => call('DELETE', `/api/case-labels/${row.id}`), '已删除')
  await reload()
}
</script>

<template>
  <ListPage name="case-labels" path="/api/case-labels" :by-division="false" search-for="名称"
    :row-path="row => `/cases?label=${encodeURIComponent(row.name)}`" :shows="['name', 'cases', 'rule', 'madeBy', 'madeAt']"
    :empty="{ title: '暂无标签', detail: '在“在办案件”列表上方勾选“含待立案和已结案的”，设置筛选条件，点击“存为标签”；符合条件的案件自动添加标签。', from: '/cases' }">
    <template #row-actions="{ row, reload }">
      <el-button text size="small" @click="$router.push({ path: '/cases', query: queryOf(row.rule) })">查看条件</el-button>
      <el-button v-if="session.may('handleTasks')" text size="small" @click="remove(row, reload)">删除</el-button>
    </template>
  </ListPage>
</template>
