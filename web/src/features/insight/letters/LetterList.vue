<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="joint-letters" path="/api/joint-letters" :row-path="row => `/joint-letters/${row.id}`" search-for="当事人、机关、文号"
    :empty="{ title: '暂无联合惩戒函', detail: '在“处罚公示”中打开一份正在公示的决定，即可起草。', from: '/publication' }" />
</template>
