<script setup lang="ts">
import { ref } from 'vue'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import AskCounties from './AskCounties.vue'

const session = useSession()
const isFormOpen = ref(false)
</script>

<template>
  <ListPage name="canvasses" path="/api/canvasses" :by-division="false" :row-path="row => `/canvasses/${row.id}`"
    :shows="['title', 'number', 'state', 'dueAt', 'fromDay', 'toDay', 'askerName', 'askedAt']"
    :empty="{ title: '暂无调度表', detail: '由市级设定填报项目，系统已有的数据自动预填，区县确认或更正后自动汇总。' }">
    <template #actions>
      <el-button v-if="session.may('dispatchTasks') && session.post?.division.endsWith('00')" type="primary" @click="isFormOpen = true">下发调度表</el-button>
    </template>
  </ListPage>
  <AskCounties v-if="isFormOpen" v-model:open="isFormOpen" />
</template>
