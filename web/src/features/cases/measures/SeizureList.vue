<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
import { heldText } from './seizure'
</script>

<template>
  <ListPage name="seizures" path="/api/seizures" :row-path="row => `/seizures/${row.id}`" search-for="当事人、文号"
    :shows="['partyName', 'number', 'kind', 'state', 'dueAt', 'things', 'inEffectAt', 'endedOn']" :looks="{ things: { text: heldText } }"
    :empty="{ title: '暂无查封扣押', detail: '承办人在案件页点击“提请查封扣押”，批准后实施；查封、扣押的期限和解除在此跟踪。', from: '/cases' }" />
</template>
