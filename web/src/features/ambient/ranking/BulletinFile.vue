<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { shortText } from '@/ui/format'
import BulletinDifferences from './BulletinDifferences.vue'
import RankTables from './RankTables.vue'

const id = String(useRoute().params.id)
</script>

<template>
  <WorkflowPage :path="`/api/quality-bulletins/${id}`" topic="quality-bulletins" :title="one => one.title" :state="one => words.QualityBulletinState[one.state]"
    :initial="one => ({ remarks: one.remarks })"
    :facts="one => [
      ['文号', one.number], ['起草人', one.draftedByName], ['数据统计于', shortText(one.countedAt)], ['发布', one.issuedAt && shortText(one.issuedAt)],
      ['工作要求', one.remarks], ['公开的撤回理由', one.withdrawnReason],
    ]">
    <template #default="{ thing }">
      <BulletinDifferences v-if="['draft', 'submitted'].includes(thing.state)" :division="thing.division" :period="thing.period" :until="thing.figures.until" />
      <p class="hint gap-around">
        <a v-if="thing.issuedAt" :href="`/public/quality-bulletins?id=${id}`" target="_blank">公开页面</a>
        {{ thing.state === 'issued' ? '撤回时填写的理由也向社会公开。' : thing.issuedAt ? '' : '签发后，以下全部内容和工作要求原样向社会公开。' }}
      </p>
      <RankTables :sheet="thing.figures" />
    </template>
  </WorkflowPage>
</template>
