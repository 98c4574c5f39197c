<script setup lang="ts">
import { ref } from 'vue'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import LessonForm from './LessonForm.vue'

/** List of the lessons that enterprises must read, and who has read them. */
const session = useSession()
const isFormOpen = ref(false)
</script>

<template>
  <ListPage name="lessons" path="/api/lessons" by-division :row-path="row => `/lessons/${row.id}`"
    :looks="{ readers: { text: row => row.readers.map(reader => reader.name).join('、') } }" :empty="{ title: '暂无培训', detail: '生态环境部门发布的学习内容在这里，企业人员读完后确认。' }">
    <template #actions="{ reload }">
      <template v-if="session.may('checkOrders')">
        <el-button type="primary" @click="isFormOpen = true">发布培训</el-button>
        <LessonForm v-model:open="isFormOpen" @done="reload()" />
      </template>
    </template>
  </ListPage>
</template>
