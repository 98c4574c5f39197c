<script setup lang="ts">
import { useRoute } from 'vue-router'
import { download } from '@/api/client'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { perform } from '@/ui/feedback'
import ScoreChart from './ScoreChart.vue'

const id = String(useRoute().params.id)
</script>

<template>
  <WorkflowPage v-slot="{ thing }" :path="`/api/review-rounds/${id}`" topic="review-rounds" :title="round => round.number"
    :state="round => words.ReviewRoundState[round.state]"
    :facts="round => [
      ['案卷类型', words.DossierKind[round.kind].word], ['结案日期', `${round.closedFrom} 至 ${round.closedTo}`], ['名单', `${round.listed} 卷`],
      ['抽取', `${round.picked} 卷`], ['公开随机数', `${round.valueName}（${round.valueOn} 公布）`], ['录入的公开随机数', round.value],
    ]">
    <p class="digests hint">名单的校验码 <span class="code">{{ thing.poolDigest }}</span><br>随机种子的校验码 <span class="code">{{ thing.secretDigest }}</span></p>
    <template v-if="thing.state === 'drawn'">
      <p class="hint">
        <button type="button" class="as-link" @click="perform(() => download(`/api/review-rounds/${id}/file`), '已下载')">下载抽取记录</button>
        ：内有名单、随机种子和公开随机数，用 <span class="code">qj-verify</span> 可重新抽取并比对。
      </p>
      <h3>各区县结果 <RouterLink class="beside-heading" :to="`/file-reviews?round=${id}`">抽中的案卷 ›</RouterLink></h3>
      <ScoreChart :asked="{ round: id }" />
    </template>
  </WorkflowPage>
</template>

<style scoped>
.digests { margin: var(--gap-3) 0 var(--gap-2); overflow-wrap: anywhere; }
h3 { display: flex; justify-content: space-between; margin: var(--gap-4) 0 var(--gap-2); }
</style>
