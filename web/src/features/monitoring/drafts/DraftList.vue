<script setup lang="ts">
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'

const session = useSession()
</script>

<template>
  <ListPage name="rule-drafts" path="/api/rule-drafts" search-for="名称、文号、理由" :by-division="false" :row-path="row => `/rule-drafts/${row.id}`"
    :row-title="row => row.title" :empty="{ title: '暂无规则草案', detail: '复制现行规则并修改数值和施行日期，先用历史数据试算，核对差异后再施行。' }">
    <template #actions><el-button v-if="session.may('confirmRules')" type="primary" @click="$router.push('/rule-drafts/new')">起草</el-button></template>
  </ListPage>
</template>
