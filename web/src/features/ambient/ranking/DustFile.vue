<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'

const id = String(useRoute().params.id)
</script>

<template>
  <WorkflowPage :path="`/api/dust-periods/${id}`" topic="dust-periods" :title="one => `${one.area}沙尘天气`" :state="one => words.DustPeriodState[one.state]"
    :facts="one => [['开始日期', one.firstDay], ['结束日期', one.lastDay], ['认定依据', one.basis]]">
    <template #default="{ thing }"><RouterLink :to="`/quality-ranks?period=${thing.firstDay.slice(0, 7)}`">当月排名</RouterLink></template>
  </WorkflowPage>
</template>
