<script setup lang="ts">
import RequestButton from '@/ui/RequestButton.vue'
import ListPage from '@/ui/ListPage.vue'
import ListLead from '@/ui/list/ListLead.vue'

// Events and drills.
</script>

<template>
  <ListPage name="emergencies" path="/api/emergencies" by-division :row-path="row => `/emergencies/${row.id}`"
    :shows="['title', 'level', 'state', 'place', 'happenedAt', 'reportedAt']" :looks="{ title: { text: row => (row.drill ? `【演练】${row.title}` : row.title) } }"
    :empty="{ title: '暂无突发环境事件', detail: '接到报告后在此启动响应：步骤和时限自动列出，监测点位、各轮结果、快报集中记录。演练采用相同流程，并标注“演练”。' }">
    <template #actions="{ reload }">
      <RequestButton path="/api/emergencies" word="接报或演练" title="启动响应" next="立即开始计时，步骤按级别列出。" permission="standDuty" @done="reload" />
    </template>
    <template #above="{ filter, counts }">
      <ListLead v-if="counts && !filter.q && !filter.waitsForMe" :urgent="Boolean(counts.responding)"
        :says="counts.responding ? `${counts.responding} 起事件或演练正在响应。` : '当前无正在响应的突发环境事件。'" />
    </template>
  </ListPage>
</template>
