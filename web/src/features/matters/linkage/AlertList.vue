<script setup lang="ts">
import RequestButton from '@/ui/RequestButton.vue'
import ListPage from '@/ui/ListPage.vue'

// 平战结合: while an alert is in force, tasks about the sources that it covers have shorter time limits.
</script>

<template>
  <ListPage name="alert-modes" path="/api/alert-modes" :row-path="row => `/alert-modes/${row.id}`"
    :shows="['title', 'state', 'element', 'label', 'begunBy', 'begunAt']" :looks="{ label: { label: '企业' } }"
    :empty="{ title: '现在是平时', detail: '重污染天气等应急期间进入战时：有关任务的优先级提高一级、时限减半，解除后恢复。' }">
    <template #actions="{ reload }"><RequestButton path="/api/alert-modes" word="进入战时" next="有关的在办任务立即提高优先级、缩短时限，新任务也按战时计时。" permission="triageClues"
      @done="reload" /></template>
  </ListPage>
</template>
