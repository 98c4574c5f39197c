<script setup lang="ts">
import RequestButton from '@/ui/RequestButton.vue'
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="outreach-materials" path="/api/outreach-materials" opens-at="all" :by-division="false" search-for="名称、内容"
    :row-path="row => `/outreach-materials/${row.id}`"
    :empty="{ title: '暂无普法材料', detail: '登记宣传册、法规文本和课件。检查中登记普法时从此处选择，使用次数和库存自动计算。' }">
    <template #actions="{ reload }">
      <RequestButton path="/api/outreach-materials" word="登记材料" permission="handleTasks" @done="reload" />
    </template>
  </ListPage>
</template>
