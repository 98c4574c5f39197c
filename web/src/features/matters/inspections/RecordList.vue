<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="inspections" path="/api/inspections" opens-at="all" search-for="被检查人、编号" :row-path="row => `/inspections/${row.id}`"
    :lead="({ counts, say }) => `${say('暂无有效的笔录', [counts.draft, '份笔录正在制作'], [counts.sealed, '份笔录已封存'])}。在检查任务中点击“到达现场”即可开始制作。`"
    :shows="['target', 'state', 'crew', 'startedAt', 'endedAt', 'found', 'putRight', 'number', 'checklistTitle', 'sealedAt']"
    :empty="{ title: '暂无检查笔录', detail: '执法人员在任务页点击“到达现场”后开始制作笔录。', from: '/tasks' }" />
</template>
