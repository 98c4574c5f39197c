<script setup lang="ts">
import { get } from '@/api/client'
import ListPage from '@/ui/ListPage.vue'
import { useLoad } from '@/ui/useLoad'

const series = useLoad(() => get('/api/paper-numbers/series'))
</script>

<template>
  <ListPage name="paper-numbers" path="/api/paper-numbers" search-for="文号、文书" :row-path="row => `/papers/${row.id}`"
    :lead="({ total }) => `已编文号 ${total} 个。文书制作时自动取号，作废后保留文号和理由。点击文号查看文书。`"
    :empty="{ title: '暂无文号', detail: '每份文书制作时取号；作废的文书保留文号和理由。' }">
    <template #filters="{ filter }">
      <el-select v-model="filter.kind" clearable filterable placeholder="文书种类" aria-label="文书种类"
        :options="series.data.value" :props="{ value: 'kind', label: 'papers' }" />
    </template>
    <template #actions><el-button @click="$router.push('/paper-series')">文号格式和连号核对</el-button></template>
  </ListPage>
</template>
