<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import type { Schemas } from '@/api/served'
import { useDivisions } from '@/frame/divisions'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'

/** Creates an inspection list for the area selected at the top of the page. */
const [router, session, divisions] = [useRouter(), useSession(), useDivisions()]
const open = ref(false)
</script>

<template>
  <template v-if="session.may('dispatchTasks')">
    <el-button type="primary" @click="open = true">生成检查名单</el-button>
    <RequestForm v-model:open="open" path="/api/target-lists" title="生成检查名单" verb="生成名单" :given="{ size: 10 }" :along="{ division: divisions.scope.division }"
      next="先看名单，下达以后才发起任务。" @done="answer => router.push(`/target-lists/${(answer as Schemas['MakeTargetListCreatedList']).id}`)" />
  </template>
</template>
