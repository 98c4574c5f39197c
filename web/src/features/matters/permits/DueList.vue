<script setup lang="ts">
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import DueActs from './DueActs.vue'

const session = useSession()
</script>

<template>
  <ListPage name="permit-dues" path="/api/permit-dues" search-for="企业、事项" :row-path="row => `/permits/${row.enterpriseId}`"
    :lead="({ counts, say }) => say('暂无逾期或即将到期的许可事项', [counts.missed, '项许可事项逾期未完成'], [counts.soon, '项许可事项即将到期'])
      + '。点击所在行查看许可证并核对。“未核对”仅表示本系统无记录，不代表企业未履行。'"
    :empty="{ title: '暂无许可事项', detail: '档案中登记了重点管理或简化管理的排污许可证后，在此列出各项期限。' }">
    <template v-if="session.may('editSources')" #actions>
      <el-button @click="$router.push('/sources/import?kind=entry-permit')">导入许可证</el-button>
      <el-button @click="$router.push('/sources/import?kind=entry-permit-duty')">导入许可证规定的事项</el-button>
    </template>
    <template #bulk="{ rows, reload }"><DueActs :rows="rows" @done="reload" /></template>
  </ListPage>
</template>
