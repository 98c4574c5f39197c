<script setup lang="ts">
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import { useDivisions } from '@/frame/divisions'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import { tabsOf, type Column } from '@/ui/list/columns'
import IssueKey from './IssueKey.vue'

const divisions = useDivisions()
const session = useSession()
const columns: Column<RowOf<'/api/api-keys'>>[] = [
  { key: 'name', label: '对方系统', minWidth: 180, sort: true },
  { key: 'state', label: '状态', kind: 'state', words: words.ApiKeyState },
  { key: 'ending', label: '尾号', text: row => row.ending || '未领取' },
  { key: 'duties', label: '权限', text: row => `${row.readOnly ? '只读' : '可报送'}，${row.duties.length}项` },
  { key: 'division', label: '数据范围', text: row => divisions.nameOf(row.division) ?? '全部' },
  { key: 'networks', label: '来源地址', minWidth: 150, text: row => row.networks || '不限' },
  { key: 'perMinute', label: '每分钟限额', kind: 'number', hidden: true },
  { key: 'perDay', label: '每天限额', kind: 'number' },
  { key: 'lastDay', label: '有效期至', kind: 'date', sort: true },
  { key: 'contact', label: '联系人', minWidth: 150 },
]
</script>

<template>
  <ListPage name="api-keys" title="接口密钥" path="/api/api-keys" topic="api-keys" :columns="columns" :states="tabsOf(words.ApiKeyState)" search-for="系统、联系人、尾号"
    :row-path="row => `/api-keys/${row.id}`"
    :empty="{ title: '还没有接口密钥', detail: '其他系统要读取或报送数据的，由安全管理员签发、系统管理员领取：只给它需要的权限和地区，它的操作以自己的名称记入审计。' }">
    <template #actions="{ reload }"><IssueKey v-if="session.may('managePeople')" @done="reload" /></template>
  </ListPage>
</template>
