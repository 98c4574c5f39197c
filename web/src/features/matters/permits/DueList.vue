<script setup lang="ts">
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import DueActs from './DueActs.vue'

const session = useSession()
</script>

<template>
  <ListPage name="permit-dues" path="/api/permit-dues" search-for="企业、事项" :row-path="row => `/permits/${row.enterpriseId}`"
    :empty="{ title: '暂无许可事项', detail: '档案中登记了重点管理或简化管理的排污许可证后，在此列出各项期限。' }">
    <template v-if="session.may('editSources')" #actions>
      <el-button @click="$router.push('/sources/import?kind=entry-permit')">导入许可证</el-button>
      <el-button @click="$router.push('/sources/import?kind=entry-permit-duty')">导入许可证规定的事项</el-button>
    </template>
    <template #above>
      <p class="hint inset">列出持证企业按许可证应履行的事项，以及上一期、下一期的情况；点击所在行查看许可证。“未核对”仅表示本系统无记录，不代表企业未履行。</p>
    </template>
    <template #bulk="{ rows, reload }"><DueActs :rows="rows" @done="reload" /></template>
  </ListPage>
</template>
