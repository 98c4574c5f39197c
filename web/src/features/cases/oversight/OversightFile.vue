<script setup lang="ts">
import { useRoute } from 'vue-router'
import { download } from '@/api/client'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { perform } from '@/ui/feedback'
import { plainText, today } from '@/ui/format'
import { useChoices } from './choices'
import OversightWork from './OversightWork.vue'

const id = String(useRoute().params.id)
const { member } = useChoices()
</script>

<template>
  <WorkflowPage v-slot="{ thing, reload }" :path="`/api/oversights/${id}`" topic="oversights" :title="round => `${round.number} ${round.organisationName}`"
    :subtitle="round => round.subject" :state="round => words.OversightState[round.state]" :beside="['examine']"
    :looks="{ draw: { primary: true }, conclude: { primary: true }, issue: { primary: true }, void: { danger: true } }"
    :overrides="() => ({ memberId: member })"
    :initial="(round, key) => key === 'conclude' ? { opinion: round.opinion ?? '', mendBy: round.unmended ? round.mendBy ?? today(30) : null } : {}"
    :facts="round => [
      ['种类', words.OversightKind[round.kind].word + (round.keyword ? `（${round.keyword}）` : '')], ['稽查时段', `${round.periodFrom} 至 ${round.periodTo}`],
      ['稽查组', round.team.map((one, at) => at ? one.name : `${one.name}（组长）`).join('、')], ['计划完成', round.finishBy],
      ['名单', round.draw && `案件 ${round.draw.cases} 件，现场检查 ${round.draw.inspections} 件，抽取 ${round.draw.picked} 件`],
      ['公开随机数', round.draw && `${round.draw.valueName}：${round.draw.value ?? `${round.draw.valueOn} 公布`}`], ['整改期限', round.mendBy],
    ]">
    <p v-if="thing.draw" class="hint draw">
      名单的校验码 <span class="code">{{ thing.draw.poolDigest }}</span><br>随机种子的校验码 <span class="code">{{ thing.draw.secretDigest }}</span>
      <template v-if="thing.draw.value">
        <br><button type="button" class="as-link" @click="perform(() => download(`/api/oversights/${id}/file`), '已下载')">下载抽取记录</button>
        ，用 <span class="code">qj-verify</span> 可重新抽取并比对。
      </template>
    </p>
    <template v-if="thing.opinion"><h3>总体评价</h3><p class="written">{{ plainText(thing.opinion) }}</p></template>
    <OversightWork v-if="thing.state !== 'planned'" :round="thing" @done="reload" />
  </WorkflowPage>
</template>

<style scoped>
.draw { margin-top: var(--gap-3); overflow-wrap: anywhere; }
h3 { margin: var(--gap-4) 0 var(--gap-2); }
</style>
