<script setup lang="ts">
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import ExamForm from './ExamForm.vue'

const session = useSession()
</script>

<template>
  <ListPage name="exams" path="/api/exams" :by-division="false" search-for="考试名称" :row-path="row => `/exams/${row.id}`"
    :empty="{ title: '暂无考试', detail: '考试从课程的题库按规则抽题，在浏览器中限时作答，合格者取得资格和证书。' }">
    <template v-if="session.may('runTraining')" #actions><ExamForm /></template>
  </ListPage>
</template>
