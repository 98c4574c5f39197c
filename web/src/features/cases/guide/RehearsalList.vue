<script setup lang="ts">
import { useDivisions } from '@/frame/divisions'
import ListPage from '@/ui/ListPage.vue'
import RequestButton from '@/ui/RequestButton.vue'

// In a county's installation, that county is preselected.
const [home, second] = useDivisions().tree
const initial = () => ({ division: home && !second && !home.code.endsWith('00') ? home.code : null })
</script>

<template>
  <ListPage name="rehearsals" path="/api/rehearsals" :row-path="row => `/rehearsals/${row.id}`" :states="[]"
    :empty="{ title: '尚未演练', detail: '将一张虚构的 12345 工单办成案件，依次送至各岗位的待办，每人操作一次。不占用文号，不计入统计。由安全管理员发起。' }">
    <template #actions>
      <RequestButton path="/api/rehearsals" word="开始演练" verb="开始" permission="managePeople" next="第一步送到执法负责人的待办。" :initial="initial" opens="/rehearsals" />
    </template>
  </ListPage>
</template>
