<script setup lang="ts">
import { get } from '@/api/client'
import { asProblem } from '@/api/problem'
import { useLoad } from '@/ui/useLoad'
import FromPhones from './FromPhones.vue'

/** The task of a notebook. A notebook started through 现场发现 has no task until a head approves. */
const props = defineProps<{ taskId: string }>()
const taskExists = useLoad(() => get(`/api/tasks/${props.taskId}`).then(() => true, (thrown: unknown) => asProblem(thrown).status !== 404))
</script>

<template>
  <template v-if="taskExists.data.value">
    <p class="gap-around"><RouterLink :to="`/tasks/${taskId}`">打开任务</RouterLink></p>
    <h3 class="gap-around">该任务各手机上传的记录</h3>
    <FromPhones :task-id="taskId" />
  </template>
</template>
