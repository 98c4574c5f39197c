<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'
import { penaltyOf } from './spot'
</script>

<template>
  <ListPage name="spot-penalties" path="/api/spot-penalties" search-for="文号、当事人" :row-path="row => `/spot-penalties/${row.id}`"
    :shows="['partyName', 'penalty', 'state', 'dueAt', 'number', 'decidedAt']" :looks="{ penalty: { text: penaltyOf } }"
    :adds="{ after: 'partyName', column: { key: 'facts', label: '违法事实', minWidth: 260 } }"
    :empty="{ title: '暂无当场处罚', detail: '在已核实的线索或已封存的检查笔录上点击“当场处罚”。', from: '/clues' }" />
</template>
