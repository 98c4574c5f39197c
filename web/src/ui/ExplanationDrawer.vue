<script setup lang="ts">
import { computed } from 'vue'
import EmptyState from './EmptyState.vue'
import ExplanationSteps from './ExplanationSteps.vue'
import { closeWhy, shownWhy } from './why'

const open = computed({ get: () => shownWhy.value.open, set: now => { if (!now) closeWhy() } })
</script>

<template>
  <el-drawer v-model="open" size="min(620px, 96vw)" append-to-body :title="shownWhy.why ? `依据：${shownWhy.why.title}` : '依据'">
    <EmptyState v-if="shownWhy.problem" kind="error" :title="shownWhy.problem.title" :detail="shownWhy.problem.detail" :code="shownWhy.problem.code" />
    <ExplanationSteps v-else-if="shownWhy.why" :why="shownWhy.why" />
    <el-skeleton v-else :rows="8" animated />
  </el-drawer>
</template>
