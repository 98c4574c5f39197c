<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import FileLinks from '@/ui/FileLinks.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import OutreachTotals from './OutreachTotals.vue'

const id = String(useRoute().params.id)
</script>

<template>
  <WorkflowPage :path="`/api/outreach-materials/${id}`" topic="outreach-materials" :title="it => it.title" :state="it => words.OutreachMaterialState[it.state]"
    :initial="(it, act) => act === 'edit' ? { title: it.title, kind: it.kind, copies: it.copies, summary: it.summary } : {}"
    :facts="it => [['种类', words.OutreachMaterialKind[it.kind].word], ['累计入库', it.copies ? `${it.copies} 份` : '电子版'], ['登记人', it.madeBy],
      ['内容简介', it.summary]]">
    <template #default="{ thing }">
      <FileLinks :ids="thing.fileIds" />
      <OutreachTotals :material="id" />
      <RouterLink :to="`/outreach?material=${id}`">使用该材料的普法记录</RouterLink>
    </template>
  </WorkflowPage>
</template>
