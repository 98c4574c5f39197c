<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
import { spanText, toMillis } from '@/ui/format'
</script>

<template>
  <ListPage name="system-alarms" path="/api/system-alarms" :by-division="false" search-for="告警、情况"
    :row-path="row => `/system-alarms/${row.id}`"
    :looks="{ lasted: { label: '持续', text: row => spanText(toMillis(row.endedAt ?? Date.now()) - toMillis(row.beganAt)) } }"
    :empty="{ title: '暂无告警', detail: '系统健康中的某项“需处理”状态持续一分钟以上时，在此记录；恢复后自动解除。' }">
    <template #cell-where="{ row }"><span class="code">{{ row.where }}</span></template>
  </ListPage>
</template>
