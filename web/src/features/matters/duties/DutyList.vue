<script setup lang="ts">
import RequestButton from '@/ui/RequestButton.vue'
import ListPage from '@/ui/ListPage.vue'

// List of duties, each with its lead unit, deadline and progress.
</script>

<template>
  <ListPage name="duties" path="/api/duties" sort="place" :row-path="row => `/duties/${row.id}`"
    :shows="['task', 'lead', 'support', 'percent', 'state', 'dueOn', 'goal', 'list']"
    :empty="{ title: '暂无责任清单', detail: '可采用公开的重点任务清单，或粘贴本单位清单；每项任务包含牵头单位、期限和佐证材料。' }">
    <template #actions="{ reload }">
      <el-button @click="$router.push('/duties/tree')">按目标查看</el-button>
      <RequestButton path="/api/duties" word="建立清单" next="每项任务进入牵头单位的待办。" permission="triageClues" @done="reload" />
    </template>
  </ListPage>
</template>
