<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
import ProposeEpisode from './ProposeEpisode.vue'
</script>

<template>
  <ListPage name="episodes" path="/api/episodes" :row-path="row => `/episodes/${row.id}`" search-for="编号、地区"
    :empty="{ title: '尚未启动预警', detail: '预报达到预警条件时提请启动；批准后按应急减排清单下达停限产指令，并按用电量核查。' }">
    <template #actions><ProposeEpisode /></template>
  </ListPage>
</template>
