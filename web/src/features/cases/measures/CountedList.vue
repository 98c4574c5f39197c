<script setup lang="ts">
import { useDivisions } from '@/frame/divisions'
import DayRange from '@/ui/DayRange.vue'
import ListPage from '@/ui/ListPage.vue'

/** The rows behind a figure of the counts. */
const divisions = useDivisions()
</script>

<template>
  <ListPage name="measures-counted" path="/api/measures/counted" :row-path="row => `/cases/${row.caseId}`"
    search-for="当事人、案件" :empty="{ title: '暂无记录', detail: '在“措施统计”页点击数字，即可在此查看对应记录。' }">
    <template #filters="{ filter }">
      <DayRange v-model:from="filter.from" v-model:to="filter.to" />
      <el-tag v-if="filter.area" closable @close="filter.area = ''">{{ divisions.nameOf(filter.area) ?? filter.area }}</el-tag>
    </template>
  </ListPage>
</template>
