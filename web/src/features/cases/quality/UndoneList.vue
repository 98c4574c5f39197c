<script setup lang="ts">
import DayRange from '@/ui/DayRange.vue'
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="undone-decisions" path="/api/undone-decisions" :row-path="row => `/cases/${row.caseId}`" search-for="文号、机关、原因"
    :empty="{ title: '暂无决定被变更、撤销、确认违法或无效', detail: '被纠正的处罚决定和原因在此列出，计入案件质量。' }">
    <template #filters="{ filter }">
      <DayRange v-model:from="filter.from" v-model:to="filter.to" />
      <el-tag v-if="filter.ground" closable @close="filter.ground = ''">{{ filter.ground }}</el-tag>
    </template>
  </ListPage>
</template>
