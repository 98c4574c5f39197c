<script setup lang="ts">
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'

const session = useSession()
</script>

<template>
  <ListPage name="model-units" path="/api/model-units" opens-at="all" search-for="单位" :row-path="row => `/model-units/${row.id}`"
    :empty="{ title: '暂无单位申报', detail: '执法机构对照评分表自评后申报，由上一级机关逐项评审、认定。' }">
    <template #actions>
      <el-button v-if="session.may('keepStaffFiles')" type="primary" @click="$router.push('/model-units/apply')">为本单位申报</el-button>
    </template>
  </ListPage>
</template>
