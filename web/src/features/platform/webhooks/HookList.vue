<script setup lang="ts">
import { useDivisions } from '@/frame/divisions'
import ListPage from '@/ui/ListPage.vue'
import AddHook from './AddHook.vue'

const divisions = useDivisions()
</script>

<template>
  <ListPage name="webhooks" path="/api/webhooks" opens-at="all" search-for="系统、地址" :row-path="row => `/webhooks/${row.id}`"
    :looks="{ division: { text: row => divisions.nameOf(row.division) ?? '全部' } }"
    :empty="{ title: '暂无事件推送', detail: '如其他系统需及时获知超标、督办、案件等变化，请先为其签发接口密钥，再点击“新建推送”。' }">
    <template #actions="{ reload }"><AddHook @done="reload" /></template>
    <template #cell-url="{ row }"><span class="code">{{ row.url }}</span></template>
  </ListPage>
</template>
