<script setup lang="ts">
import RequestButton from '@/ui/RequestButton.vue'
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="third-parties" path="/api/third-parties" opens-at="all" :by-division="false" search-for="名称、服务内容、人员"
    :lead="({ counts }) => `在册 ${counts.registered ?? 0} 家，${counts.barred ? `禁入 ${counts.barred} 家` : '无禁入机构'}。点击名称查看机构详情；发现弄虚作假时，可列入禁入。`"
    :row-path="row => `/third-parties/${row.id}`" :empty="{ title: '暂无第三方机构', detail: '登记监测、运维和评价机构；被列入禁入的机构在所有表单中均不可选用。' }">
    <template #actions="{ reload }"><RequestButton path="/api/third-parties" word="登记机构" permission="editSources" @done="reload" /></template>
  </ListPage>
</template>
