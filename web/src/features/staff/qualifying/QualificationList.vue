<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
import EnterQualification from './EnterQualification.vue'
</script>

<template>
  <ListPage name="qualifications" path="/api/qualifications" search-for="姓名、名称、装备、证书编号"
    :looks="{ title: { minWidth: 150 }, device: { minWidth: 150 } }"
    :row-path="row => `/people/${row.personId}#qualifications`" :empty="{ title: '尚未登记资格', detail: '岗位培训和装备操作资格决定人员能否派出。在其他单位取得的证书，由管理档案的人员登记。' }">
    <template #actions="{ reload }"><EnterQualification @done="reload" /></template>
  </ListPage>
</template>
