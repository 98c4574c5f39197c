<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'

// List of remote checks, in which enterprises are assessed without a visit.
</script>

<template>
  <ListPage name="remote-checks" path="/api/remote-checks" by-division :row-path="row => `/remote-checks/${row.id}`"
    :shows="['enterpriseName', 'state', 'matter', 'doneBy', 'begunAt', 'doneAt']"
    :empty="{ title: '暂无非现场检查', detail: '在无线索的任务中点击“改为非现场检查”：查看监测数据、信用和企业提交的材料，发现疑点后再开展现场检查。', from: '/tasks' }" />
</template>
