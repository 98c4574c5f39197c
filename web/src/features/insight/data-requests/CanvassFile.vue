<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { dateText } from '@/ui/format'
import MergedTable from './MergedTable.vue'

const id = String(useRoute().params.id)
</script>

<template>
  <WorkflowPage :path="`/api/canvasses/${id}`" topic="canvasses" :title="one => one.title" :subtitle="one => `${one.number} · ${one.askerName}下发`"
    :state="one => words.CanvassState[one.state]" :due="one => one.dueAt" :looks="{ close: { confirm: '截止后各地无法再填报或更正，未填报的记为未填报。' } }"
    :facts="one => [['统计时段', `${one.fromDay} 至 ${one.toDay}`], ['填报期限', dateText(one.dueAt)], ['填报说明', one.note]]">
    <MergedTable :id="id" />
  </WorkflowPage>
</template>
