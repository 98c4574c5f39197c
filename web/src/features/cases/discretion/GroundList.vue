<script setup lang="ts">
import { words } from '@/api/words'
import { get } from '@/api/client'
import DayRange from '@/ui/DayRange.vue'
import ListPage from '@/ui/ListPage.vue'
import { useLoad } from '@/ui/useLoad'
import { optionsOf } from '@/ui/tone'

const items = useLoad(async () => new Map((await get('/api/case-grounds/counts')).map(line => [line.id, line.name])))
</script>

<template>
  <ListPage name="case-grounds" path="/api/case-grounds" :row-path="row => `/cases/${row.caseId}`" search-for="案由、当事人、立案文号"
    :empty="{ title: '暂无适用清单事项的决定' }">
    <template #filters="{ filter }">
      <el-select v-model="filter.item" clearable placeholder="清单事项" aria-label="清单事项">
        <el-option v-for="[id, name] in items.data.value" :key="id" :value="id" :label="name" />
      </el-select>
      <el-select v-model="filter.kind" clearable placeholder="处理" aria-label="处理" :options="optionsOf(words.LeniencyKind)" />
      <DayRange v-model:from="filter.from" v-model:to="filter.to" />
    </template>
  </ListPage>
</template>
