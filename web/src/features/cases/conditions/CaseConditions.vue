<script setup lang="ts">
import { ref } from 'vue'
import PageTitle from '@/frame/PageTitle.vue'
import ConditionsByStep from './ConditionsByStep.vue'
import DutiesByArticle from './DutiesByArticle.vue'

const view = ref('steps')
const query = ref('')
const print = () => window.print()
</script>

<template>
  <div class="page">
    <header class="card in-row-wide" :class="{ 'no-print': view === 'articles' }">
      <PageTitle />
      <el-radio-group v-model="view" class="no-print" aria-label="查看方式">
        <el-radio-button value="steps">按步骤</el-radio-button>
        <el-radio-button value="articles">按条文</el-radio-button>
      </el-radio-group>
      <el-input v-model="query" class="no-print" clearable placeholder="步骤、词语或条款，如：处罚法第44条" aria-label="查找条件" />
      <el-button class="no-print" @click="print">打印</el-button>
    </header>
    <ConditionsByStep v-if="view === 'steps'" :query />
    <DutiesByArticle v-else :query />
  </div>
</template>

<style scoped>
.page { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap-3); }
.el-input { width: 340px; max-width: 100%; margin-left: auto; }
@media print { .page { display: block; } }
</style>
