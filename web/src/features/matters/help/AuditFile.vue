<script setup lang="ts">
import { useRoute } from 'vue-router'
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import { answerText, asked } from '@/ui/answers'
import FileLinks from '@/ui/FileLinks.vue'
import { ownField, type FormOptions } from '@/ui/formOptions'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import StateTag from '@/ui/StateTag.vue'
import { dayText, plainText, shortText } from '@/ui/format'

/** One self-check: its problems first, then all answers. */
type Audit = RowOf<'/api/self-audits'>
const id = String(useRoute().params.id)

function buildMendForm({ problems }: Audit): Partial<FormOptions> {
  const open = problems.filter(one => !one.mended)
  return {
    adds: [ownField('itemId', '问题', 'choice', { choices: Object.fromEntries(open.map(one => [one.itemId, one.question])) })],
    order: ['itemId'], initial: { itemId: open[0]?.itemId }, more: ({ itemId }) => ({ itemId }),
  }
}
</script>

<template>
  <WorkflowPage :path="`/api/self-audits/${id}`" topic="self-audits" :title="it => it.title" :subtitle="it => it.enterpriseName"
    :state="it => words.AuditState[it.state]" :due="it => it.mendBy ?? undefined"
    :facts="it => [['填表人', it.madeBy], ['自查时间', shortText(it.madeAt)]]" :form="buildMendForm">
    <template #default="{ thing }">
      <template v-if="thing.problems.length">
        <h3 class="subheading">发现的问题</h3>
        <ul class="problems unmarked">
          <li v-for="one in thing.problems" :key="one.itemId">
            <StateTag :word="one.mended ? '已整改' : '待整改'" :tone="one.mended ? 'good' : 'near'" /> <b>{{ one.question }}</b>
            <p>{{ plainText(one.found) }}</p>
            <p v-if="one.mended">
              {{ dayText(one.mendedAt!) }} 整改：{{ plainText(one.mended) }}
              <FileLinks :ids="one.fileIds" />
            </p>
          </li>
        </ul>
      </template>
      <h3 class="subheading">全部作答</h3>
      <dl>
        <template v-for="{ question, answer } in asked(thing.form, thing.answers)" :key="question.id">
          <dt>{{ question.question }}</dt><dd>{{ answer?.answer ? answerText(question, answer.answer) : '未答' }}</dd>
        </template>
      </dl>
    </template>
  </WorkflowPage>
</template>

<style scoped>
.problems li { padding: var(--gap-2) 0; border-top: 1px solid var(--line); }
.problems p { margin: 4px 0 0; white-space: pre-wrap; }
dl { display: grid; grid-template-columns: minmax(0, 1fr) max-content; }
dt, dd { padding: 6px 0; border-top: 1px solid var(--line); } dd { padding-left: var(--gap-4); }
</style>
