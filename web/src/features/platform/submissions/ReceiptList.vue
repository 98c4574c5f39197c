<script setup lang="ts">
import type { RowOf } from '@/api/served'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import { plantColumn } from './plantColumn'

/** One receipt for each statement of the enterprise. */
type Row = RowOf<'/api/receipts'>
const session = useSession()
const looks = { filledBy: { text: (row: Row) => row.filledBy, none: '同签署人' } }
</script>

<template>
  <ListPage name="receipts" path="/api/receipts"
    :looks="looks" :adds="{ after: 'title', column: plantColumn<Row>(session) }" search-for="回执号、事项" :row-path="row => `/receipts/${row.id}`"
    :empty="{ title: '暂无回执', detail: '每次报送反馈、标记、披露等内容后，在此生成带编号和内容校验值的回执，任何人均可核验。' }" />
</template>
