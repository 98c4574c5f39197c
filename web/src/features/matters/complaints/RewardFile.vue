<script setup lang="ts">
import { useRoute } from 'vue-router'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { shortText } from '@/ui/format'

const id = String(useRoute().params.id)
</script>

<template>
  <WorkflowPage :path="`/api/rewards/${id}`" topic="rewards" :title="it => `奖励 ${it.amount} 元`" :subtitle="it => it.complaintNumber"
    :state="it => words.RewardState[it.state]"
    :facts="it => [
      ['等级', words.HelpGrade[it.grade].word], ['罚款', it.fine === null ? null : `${it.fine} 元`], ['计算', it.working], ['提出人', it.proposedByName],
      ['提出时间', shortText(it.proposedAt)], ['领取期限', it.claimBy], ['发放人', it.paidBy],
    ]">
    <template #default="{ thing }">
      <p v-if="thing.state === 'approved'" class="hint">举报人凭查询码在公开网站获取领取码，凭领取码领取奖励，无需提供姓名。</p>
      <p><RouterLink :to="`/complaints/${thing.complaintId}`">查看举报件</RouterLink></p>
    </template>
  </WorkflowPage>
</template>
