<script setup lang="ts">
import type { RowOf } from '@/api/served'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import { plantColumn } from './plantColumn'

/** Lists submissions filled in for the enterprise by people who cannot sign for it. */
type Row = RowOf<'/api/submissions'>
const session = useSession()
</script>

<template>
  <ListPage name="submissions" path="/api/submissions"
    :adds="{ after: 'title', column: plantColumn<Row>(session) }" :row-path="row => `/submissions/${row.id}`"
    :empty="{ title: '暂无需要签署的报送', detail: '填报人员代企业填写的反馈、标记、披露等在此暂存，企业负责人签署后方视为报送。' }" />
</template>
