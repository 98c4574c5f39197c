<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import type { RowOf } from '@/api/served'
import { useSession } from '@/frame/session'
import DayRange from '@/ui/DayRange.vue'
import ListPage from '@/ui/ListPage.vue'
import OutreachForm from './OutreachForm.vue'
import OutreachTotals from './OutreachTotals.vue'

const session = useSession()
const [wrongRow, isFormOpen] = [shallowRef<RowOf<'/api/outreach'>>(), ref(false)]
function openCorrection(row: RowOf<'/api/outreach'>) { [wrongRow.value, isFormOpen.value] = [row, true] }
</script>

<template>
  <ListPage name="outreach" path="/api/outreach" opens-at="all" search-for="对象、内容、任务编号" :initial="{ from: '', to: '', material: '' }"
    :row-path="row => `/tasks/${row.id}`" :empty="{ title: '暂无普法记录', detail: '执法人员到场后，在任务页面点击“登记普法”，选择材料，填写人次。', from: '/tasks' }">
    <template #filters="{ filter }">
      <DayRange v-model:from="filter.from" v-model:to="filter.to" />
      <el-tag v-if="filter.material" closable @close="filter.material = ''">按材料筛选</el-tag>
    </template>
    <template #above="{ filter }"><OutreachTotals :q="filter.q" :from="filter.from" :to="filter.to" :material="filter.material" /></template>
    <template #row-actions="{ row }"><el-button v-if="session.may('handleTasks')" text size="small" @click.stop="openCorrection(row)">更正</el-button></template>
    <template #foot><OutreachForm v-if="wrongRow" v-model:open="isFormOpen" :task="wrongRow.id" :version="wrongRow.version" corrects /></template>
  </ListPage>
</template>
