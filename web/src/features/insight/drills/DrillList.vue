<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import DrillDialog from './DrillDialog.vue'

const [router, session] = [useRouter(), useSession()]
const isFormOpen = ref(false)
</script>

<template>
  <ListPage name="drills" path="/api/drills" :by-division="false" :row-path="row => `/drills/${row.id}`" search-for="活动名称"
    :empty="{ title: '暂无活动', detail: '大练兵按日常执法的记录计分，竞赛和比武的成绩可录入或导入。' }">
    <template #actions>
      <template v-if="session.may('runTraining')">
        <el-button type="primary" @click="isFormOpen = true">发起活动</el-button>
        <DrillDialog v-model:open="isFormOpen" @done="id => router.push(`/drills/${id}`)" />
      </template>
    </template>
  </ListPage>
</template>
