<script setup lang="ts">
import ListPage from '@/ui/ListPage.vue'

const narrowings = [['examId', '按考试筛选'], ['courseId', '按课程筛选'], ['tenth', '按分数段筛选']] as const
</script>

<template>
  <ListPage name="sittings" path="/api/sittings" search-for="考生、单位、考试、证书编号" :row-path="row => `/sittings/${row.id}`"
    :empty="{ title: '暂无答卷', detail: '本辖区的人员开始答题后，答卷和成绩在此列出。' }">
    <template #filters="{ filter }">
      <template v-for="[key, word] in narrowings" :key="key">
        <el-tag v-if="filter[key]" closable size="large" @close="filter[key] = ''">{{ word }}</el-tag>
      </template>
    </template>
  </ListPage>
</template>
