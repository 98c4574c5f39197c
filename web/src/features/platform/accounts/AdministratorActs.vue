<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="administrator-acts" path="/api/small-office/acts" search-for="人员、事项" :by-division="false"
    :empty="{ title: '暂无记录', detail: '允许管理员兼任的单位，管理员开设账号、授予岗位、重设密码和更改设置的记录均在此列出。三员分立的单位由审计管理员查看。' }" />
</template>
