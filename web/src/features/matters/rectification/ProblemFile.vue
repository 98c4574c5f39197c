<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import { download, get } from '@/api/client'
import { words } from '@/api/words'
import ImportedNote from '@/features/matters/imported-history/ImportedNote.vue'
import { useSession } from '@/frame/session'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import PhotoRow from '@/ui/PhotoRow.vue'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dateText, dayText, plainText, shortText } from '@/ui/format'
import { draftOf, headOf, isOpen, proposed } from './drafts'

/** One problem: the state before and after rectification side by side, and how far it was escalated. */
const id = String(useRoute().params.id)
const session = useSession()
/** Loaded only for users outside the bureau; bureau users already see every paper higher on the page. */
const ownPapers = useLoad(() => get(`/api/problems/${id}/papers`), !session.may('readCases'))
const file = useLoad(() => get(`/api/problems/${id}`))
useLive('problems', () => void file.reload())
const problem = computed(() => file.data.value?.thing)
const looks = computed(() => {
  const pendingAct = problem.value?.delayUntil ? 'grantDelay' : proposed[problem.value?.proposal ?? '']
  const primaryActs = pendingAct && session.may('triageClues') ? [pendingAct] : ['assign', 'report', 'answer', 'close']
  return {
    ...Object.fromEntries(primaryActs.map(key => [key, { primary: true }])),
    ...problem.value?.state === 'handedOver' && { handOver: { word: '更正移交函' } },
  }
})
</script>

<template>
  <WorkflowPage :path="`/api/problems/${id}`" topic="problems" :title="it => headOf(it.matter)" :subtitle="it => `${it.target} · ${it.number}`"
    :state="it => words.ProblemState[it.state]" :due="it => it.mendBy" :initial="draftOf" :looks="looks"
    :overrides="() => ({ owner: { offers: problem ? [problem.target] : [] } })"
    :facts="it => [
      ['来源', words.ProblemSource[it.source].word], ['地点', it.place], ['发现日期', it.foundOn], 
      ['列入', it.importedOn ? it.listedBy : `${it.listedBy}，${shortText(it.listedAt)}`],
      ['责任单位', it.owner], ['整改要求', it.demand], ['整改期限', it.mendBy], ['移交给', it.handedTo],
      ['验收', it.closedBy && it.closedAt ? `${it.closedBy}，${shortText(it.closedAt)}` : null],
      ['回头看', it.recurred === null ? it.recheckOn && `${dateText(it.recheckOn)}起` : it.recurred ? '问题反弹' : '没有反弹'],
    ]">
    <template #texts="{ thing }">
      <p v-if="thing.delayUntil && isOpen(thing.state)" class="box-caution caution gap-above">
        申请延期至 {{ dayText(thing.delayUntil) }}，等待审批：{{ plainText(thing.delayReason ?? '') }}
      </p>
      <p v-else-if="thing.state === 'mended' && session.may('readCases')" class="box-caution caution gap-above">
        等待执法队伍的负责人、监管科室或局领导验收销号。提交整改的人不得自行验收。
      </p>
      <p v-else-if="thing.proposal && session.may('readCases')" class="box-caution caution gap-above">
        已超过整改期限，建议{{ thing.proposal }}。文稿已拟定，由负责人核对并签发后发出。
      </p>
    </template>
    <template #default="{ thing, reload }">
      <ImportedNote v-if="thing.importedOn" :id="id" :key="thing.state" :on="thing.importedOn" @done="reload()" />
      <p v-for="paper in ownPapers.data.value" :key="paper.id" class="ways">
        {{ paper.title }} {{ paper.number }}
        <button type="button" class="as-link" @click="perform(() => download(`/api/problems/${id}/papers/${paper.id}`))">下载</button>
      </p>
      <h3 class="subheading">问题</h3>
      <p class="said written">{{ plainText(thing.matter) }}</p>
      <div class="pair">
        <section><h3 class="subheading">整改前</h3><PhotoRow :ids="thing.beforeIds" :at="`/api/problems/${id}/photos`" label="整改前" /></section>
        <section><h3 class="subheading">整改后</h3><PhotoRow :ids="thing.afterIds" :at="`/api/problems/${id}/photos`" label="整改后" /><p v-if="thing.mending"
          class="said written">{{ plainText(thing.mending) }}</p></section>
      </div>
      <p v-if="session.may('readClues')" class="ways">
        <RouterLink v-if="thing.campaignId" :to="`/campaigns/${thing.campaignId}`">来源行动</RouterLink>
        <RouterLink v-if="thing.taskId" :to="`/tasks/${thing.taskId}`">来源任务</RouterLink>
        <RouterLink v-if="thing.recurrenceOf" :to="`/problems/${thing.recurrenceOf}`">上一次销号的问题</RouterLink>
        <RouterLink v-if="thing.recheckTaskId" :to="`/tasks/${thing.recheckTaskId}`">回头看任务</RouterLink>
      </p>
    </template>
  </WorkflowPage>
</template>

<style scoped>
.pair { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: var(--gap-6); }
.ways { display: flex; gap: var(--gap-4); margin-top: var(--gap-4); }
@media (max-width: 700px) { .pair { grid-template-columns: minmax(0, 1fr); gap: 0; } }
</style>
