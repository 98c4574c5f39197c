<script setup lang="ts">
import DayRange from '@/ui/DayRange.vue'
import ListPage from '@/ui/ListPage.vue'
import ClipView from './ClipView.vue'
</script>

<template>
  <ListPage name="camera-clips" path="/api/cameras/clips" search-for="企业、点位、理由" :row-title="row => row.camera"
    :initial="{ from: '', to: '' }"
    :empty="{ title: '暂无留存的录像', detail: '摄像机开启录像后，排放口超标或企业作数据标记时自动留存，也可人工留存。' }">
    <template #filters="{ filter }">
      <DayRange v-model:from="filter.from" v-model:to="filter.to" />
      <el-tag v-if="filter.cameraId" closable @close="filter.cameraId = ''">按摄像机筛选</el-tag>
      <el-tag v-if="filter.outletId" closable @close="filter.outletId = filter.since = filter.until = ''">按事项筛选</el-tag>
    </template>
    <template #drawer="{ row }"><ClipView :clip="row" /></template>
  </ListPage>
</template>
