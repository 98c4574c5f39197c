<script setup lang="ts">
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import TakeExport from './TakeExport.vue'

const session = useSession()
</script>

<template>
  <ListPage name="notebooks" path="/api/notebooks" search-for="检查对象、记录人" :row-path="row => `/notebooks/${row.id}`"
    :shows="['target', 'state', 'personName', 'heardAt', 'completeAt', 'obstacle']"
    :looks="{ personName: { text: row => `${row.personName}${row.writes ? '' : '（协助）'}` } }"
    :empty="{ title: '手机端尚未上传记录', detail: '执法人员使用手机检查时，记录在联网后自动上传，签字封存后自动生成检查笔录。手机无法上传时，可导出加密文件，再在本页导入。' }">
    <template #actions="{ reload }"><TakeExport v-if="session.may('handleTasks')" @done="reload" /></template>
  </ListPage>
</template>
