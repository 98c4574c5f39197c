<script setup lang="ts">
import { useSession } from '@/frame/session'
import { ownField } from '@/ui/formOptions'
import ListPage from '@/ui/ListPage.vue'
import { keepsTables } from './tables'

const session = useSession()
const forms = {
  amend: [ownField('firstDay', '施行日期', 'day', { hint: '已确认的裁量表更正后，须由另一人重新确认方可继续适用。' }), ownField('lastDay', '有效期至', 'day', { required: false })],
}
</script>

<template>
  <ListPage name="discretion-tables" path="/api/discretion-tables" opens-at="all" search-for="名称、文号、条款、案由"
    :row-path="row => `/discretion-tables/${row.id}`" :many-forms="forms"
    :shows="['title', 'state', 'cited', 'applies', 'document', 'firstDay', 'lastDay']"
    :empty="{ title: '尚未导入裁量表', detail: '导入本省的裁量表和不予处罚目录，经另一人确认后适用于本辖区的案件。' }">
    <template #actions>
      <el-button v-if="keepsTables(session)" type="primary" @click="$router.push('/discretion-tables/sheets')">导入裁量表和目录</el-button>
    </template>
  </ListPage>
</template>
