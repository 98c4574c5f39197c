<script setup lang="ts">
import { useDivisions } from '@/frame/divisions'
import RequestButton from '@/ui/RequestButton.vue'

/** Creates an inspection list for the area selected at the top of the page. */
const divisions = useDivisions()
</script>

<template>
  <RequestButton path="/api/target-lists" word="生成检查名单" verb="生成名单" permission="dispatchTasks" next="先生成名单供查看，下达后才发起任务。"
    :initial="() => ({ size: 10 })" :extra-body="{ division: divisions.scope.division }" opens="/target-lists" />
</template>
