<script setup lang="ts">
import { words } from '@/api/words'
import ListPage from '@/ui/ListPage.vue'
import { tabsOf } from '@/ui/list/columns'
</script>

<template>
  <ListPage name="time-limits" path="/api/time-limits" row-key="key" :states="tabsOf(words.LimitOwner)" :by-division="false"
    search-for="事项、起算、依据" :row-title="row => row.name"
    :looks="{ trust: { kind: 'state', words: words.Provenance, text: row => row.provenance } }">
    <template #above><p class="hint note inset">现行有效的时限。法定期限随法规文件更新；“工作时限”是本系统的设置，不是法定期限。</p></template>
    <template #drawer="{ row, close }">
      <el-descriptions :column="1" border size="small">
        <el-descriptions-item label="时限">{{ row.limit }}</el-descriptions-item>
        <el-descriptions-item label="起算">{{ row.from }}</el-descriptions-item>
        <el-descriptions-item v-if="row.until" label="届满前须">{{ row.until }}</el-descriptions-item>
        <el-descriptions-item v-if="row.onExpiry" label="届满后果">{{ row.onExpiry }}</el-descriptions-item>
        <el-descriptions-item v-if="row.further.length" label="延长和扣除"><p v-for="line in row.further" :key="line">{{ line }}</p></el-descriptions-item>
        <el-descriptions-item label="依据">{{ row.source }} <RouterLink :to="`/rules/${row.digest}`" @click="close">规则文件 ›</RouterLink></el-descriptions-item>
      </el-descriptions>
    </template>
  </ListPage>
</template>
