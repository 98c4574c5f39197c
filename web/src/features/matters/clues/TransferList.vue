<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
</script>

<template>
  <ListPage name="clue-transfers" path="/api/clue-transfers" search-for="编号、对象、对方单位" by-division :row-path="row => `/clues/${row.id}`"
    :empty="{ title: '暂无部门之间移送的线索', detail: '如需移出，请在线索上点击“移送”，同时出具移送函。如需移入，请在登记线索时将来源选为部门移送，再登记来函。上级交办的线索在线索列表导入。', from: '/clues' }" />
</template>
