<script setup lang="ts">
import { ref } from 'vue'
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import { words } from '@/api/words'
import FormDrawer from '@/ui/FormDrawer.vue'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText, shortText } from '@/ui/format'
import ScoreForm from './ScoreForm.vue'
import ScoringTable from './ScoringTable.vue'

const id = String(useRoute().params.id)
const sheet = useLoad(() => get(`/api/file-reviews/${id}/sheet`))
const isScoringOpen = ref(false)
const version = ref(0)
</script>

<template>
  <WorkflowPage v-slot="{ thing, reload }" :path="`/api/file-reviews/${id}`" topic="file-reviews" :title="review => review.title"
    :subtitle="review => `案卷评查 · ${review.caseNumber}`" :state="review => words.FileReviewState[review.state]"
    :due="review => (review.state === 'scored' ? review.objectBy : undefined)"
    :facts="review => [
      ['案卷类型', words.DossierKind[review.kind].word], ['评查批次', review.roundNumber], ['得分', review.scoring?.score], ['算式', review.scoring?.working],
      ['评查人', review.scoring?.byName], ['评分时间', review.scoring && shortText(review.scoring.at)],
    ]"
    @act="(_, file) => { version = file.version; isScoringOpen = true }">
    <LoadState :load="sheet">
      <template #default="{ data }">
        <div class="in-column gap-above">
          <p class="hint"><RouterLink :to="`/cases/${thing.caseId}`">打开案件</RouterLink> · 依据{{ data.source }}</p>
          <ScoringTable v-if="thing.scoring" :scoring="thing.scoring" :sheet="data" />
          <template v-else>
            <p v-for="(one, at) in data.found" :key="at">
              <b class="fault">疑似重大问题第{{ one.ordinal }}项</b> <RouterLink :to="one.path">{{ plainText(one.sentence) }}</RouterLink>
            </p>
          </template>
          <section v-for="(one, at) in thing.objections" :key="`objection ${at}`" class="objection">
            <p><b>{{ one.byName }}对 {{ one.against.score }} 分的评分提出异议</b>（{{ shortText(one.at) }}）：{{ plainText(one.reason) }}</p>
            <p v-if="one.answer"><b>{{ one.answeredByName }}答复，异议{{ one.upheld ? '成立' : '不成立' }}</b>：{{ plainText(one.answer) }}</p>
            <details v-if="one.upheld"><summary>原评分（{{ one.against.byName }}）</summary><ScoringTable :scoring="one.against" :sheet="data" /></details>
          </section>
        </div>
        <FormDrawer v-slot="{ close }" v-model="isScoringOpen" :title="`评分：${thing.caseNumber}`" :width="1360">
          <ScoreForm :id="id" :version="version" :sheet="data" @cancel="close" @done="isScoringOpen = false; reload()" />
        </FormDrawer>
      </template>
    </LoadState>
  </WorkflowPage>
</template>

<style scoped>
.objection { display: grid; gap: 4px; padding: var(--gap-2) var(--gap-3); border-left: 3px solid var(--near); background: var(--page);
  overflow-wrap: anywhere; }
summary { color: var(--accent); }
</style>
