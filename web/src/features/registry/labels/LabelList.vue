<script setup lang="ts">
import { ElMessageBox } from 'element-plus'
import 'element-plus/es/components/message-box/style/css'
import { call } from '@/api/client'
import type { RowOf } from '@/api/served'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import { perform } from '@/ui/feedback'
import { queryOf, sayRule } from './rule'

type Row = RowOf<'/api/labels'>
const session = useSession()
const rule = { key: 'rule', label: '条件', minWidth: 320, text: (row: Row) => sayRule(row.rule) }

async function remove(row: Row, reload: () => Promise<void>) {
  const isConfirmed = await ElMessageBox.confirm(`标签“${row.name}”将从 ${row.sources} 家污染源上移除，企业档案不受影响。`, '删除标签', {
    confirmButtonText: '删除', cancelButtonText: '取消', type: 'warning',
  }).then(() => true, () => false)
  if (!isConfirmed) return
  await perform(() => call('DELETE', `/api/labels/${row.id}`), '已删除')
  await reload()
}
</script>

<template>
  <ListPage name="labels" path="/api/labels"
    :adds="{ after: 'sources', column: rule }" :by-division="false" search-for="名称、说明"
    :row-path="row => `/sources?tag=${encodeURIComponent(row.name)}`"
    :empty="{ title: '暂无标签', detail: '在“一源一档”列表上方设置筛选条件，点击“存为标签”；符合条件的污染源自动添加标签。', from: '/sources' }">
    <template #row-actions="{ row, reload }">
      <el-button text size="small" @click="$router.push({ path: '/sources', query: queryOf(row.rule) })">查看条件</el-button>
      <el-button v-if="session.may('editSources')" text size="small" @click="remove(row, reload)">删除</el-button>
    </template>
  </ListPage>
</template>
