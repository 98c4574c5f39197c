<script setup lang="ts">
import { ref } from 'vue'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import EnterSurvey from './EnterSurvey.vue'

/** Mobile monitoring runs by vehicles, drones and boats. */
const session = useSession()
const isFormOpen = ref(false)
</script>

<template>
  <ListPage name="surveys" path="/api/surveys" opens-at="all" search-for="名称、因子、设备" :row-path="row => `/surveys/${row.id}`"
    :empty="{ title: '暂无走航', detail: '上传走航车、无人机或走航船保存的数据文件，系统绘制轨迹，识别高值区及其上风向的来源。' }">
    <template #actions>
      <template v-if="session.may('checkOrders')">
        <el-button type="primary" @click="isFormOpen = true">登记走航</el-button>
        <EnterSurvey v-model:open="isFormOpen" @done="id => $router.push(`/surveys/${id}`)" />
      </template>
    </template>
  </ListPage>
</template>
