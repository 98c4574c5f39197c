<script setup lang="ts">
import { words } from '@/api/words'
import ListPage from '@/ui/ListPage.vue'
import { tabsOf } from '@/ui/list/columns'

const commonStates = ['proposed', 'approved', 'delivered', 'received', 'declined', 'supervised', 'filed', 'prosecuting', 'returned', 'convicted']
</script>

<template>
  <ListPage name="crime-transfers" path="/api/crime-transfers"
    :states="tabsOf(words.CrimeState).map(tab => ({ ...tab, hidden: !commonStates.includes(tab.key) }))"
    :row-path="row => `/crime-transfers/${row.id}`" :shows="['partyName', 'state', 'charge', 'recipient', 'dueAt', 'number']"
    :empty="{ title: '暂无涉嫌犯罪移送', detail: '移送由生态环境部门的承办人在案件页上提请，送出后公安机关和检察院方可查看。', from: '/cases' }" />
</template>
