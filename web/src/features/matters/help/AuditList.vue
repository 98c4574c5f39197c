<script setup lang="ts">
import type { RowOf } from '@/api/served'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'

/** List of the enterprises' self-checks, with the problems found and the number rectified. */
type Row = RowOf<'/api/self-audits'>
const session = useSession()
const countRectified = (row: Row) => row.problems.filter(one => one.mended).length
</script>

<template>
  <ListPage name="self-audits" path="/api/self-audits" by-division :row-path="row => `/self-audits/${row.id}`"
    :looks="{ problems: { text: row => (row.problems.length ? `${row.problems.length} 个，已整改 ${countRectified(row)} 个` : '未发现') } }"
    :empty="{ title: '暂无自查', detail: '企业按自查表逐项核对，发现的问题自行整改并登记结果。' }">
    <template #actions>
      <RouterLink v-if="session.may('answerOrders')" to="/self-audits/new" custom><template #default="{ navigate }">
        <el-button type="primary" @click="navigate()">填写自查表</el-button>
      </template></RouterLink>
    </template>
  </ListPage>
</template>
