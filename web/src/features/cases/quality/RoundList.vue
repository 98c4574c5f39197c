<script setup lang="ts">
import RequestButton from '@/ui/RequestButton.vue'
import ListPage from '@/ui/ListPage.vue'
import { newRound } from './round'
</script>

<template>
  <ListPage name="review-rounds" path="/api/review-rounds" :row-path="row => `/review-rounds/${row.id}`" search-for="批次号"
    :empty="{ title: '暂无评查批次', detail: '从已结案的案卷中随机抽取，由未参与办案的人员评分。' }">
    <template #actions="{ reload }"><RequestButton path="/api/review-rounds" word="发起评查" permission="scoreFiles" v-bind="newRound" @done="reload" /></template>
  </ListPage>
</template>
