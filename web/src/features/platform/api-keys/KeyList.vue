<script setup lang="ts">
import { get } from '@/api/client'
import type { RowOf } from '@/api/served'
import { useDivisions } from '@/frame/divisions'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import { useLoad } from '@/ui/useLoad'
import IssueKey from './IssueKey.vue'

const divisions = useDivisions()
const session = useSession()
const rights = useLoad(() => get('/api/api-keys/rights'))
function rightsText({ readOnly, duties }: RowOf<'/api/api-keys'>) {
  const granted = rights.data.value?.filter(right => duties.includes(right.duty)).map(right => right.words).join('；')
  return `${readOnly ? '只读' : '可报送'}：${granted || `${duties.length}项`}`
}
</script>

<template>
  <ListPage name="api-keys" path="/api/api-keys" opens-at="all" search-for="系统、联系人、尾号" :row-path="row => `/api-keys/${row.id}`"
    :shows="['name', 'state', 'duties', 'division', 'lastDay', 'contact', 'ending']"
    :looks="{ duties: { text: rightsText, minWidth: 260 }, ending: { label: '密钥尾号' }, division: { text: row => divisions.nameOf(row.division) ?? '全部' } }"
    :empty="{ title: '暂无接口密钥', detail: '如其他系统需读取或报送数据，由安全管理员签发、系统管理员领取：仅授予所需的权限和地区，其操作以该系统的名称记入审计。' }">
    <template #actions="{ reload }"><IssueKey v-if="session.may('managePeople')" @done="reload" /></template>
  </ListPage>
</template>
