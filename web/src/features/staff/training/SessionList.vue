<script setup lang="ts">
import { ref } from 'vue'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import PlanForm from './PlanForm.vue'

const [session, isPlanOpen] = [useSession(), ref(false)]
</script>

<template>
  <ListPage name="training-sessions" path="/api/training-sessions" :by-division="false" search-for="课程、讲师、地点"
    :row-path="row => `/training-sessions/${row.id}`" :empty="{ title: '暂无培训班', detail: '培训班按各单位的点单安排；讲师接受后，可在此报名。', from: '/training-orders' }">
    <template v-if="session.may('runTraining')" #actions>
      <el-button type="primary" @click="isPlanOpen = true">安排培训</el-button>
      <PlanForm v-model:open="isPlanOpen" :orders="[]" />
    </template>
  </ListPage>
</template>
