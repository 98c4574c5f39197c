<script setup lang="ts">
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import { usePage } from '@/frame/usePage'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import { paperDate } from '@/ui/format'
import { changeOverrides } from './changeForm'
import LawImpact from './LawImpact.vue'

/** The record of a repeal or suspension, with everything that rests on the law. */
const [id, session] = [usePage().param('id'), useSession()]
</script>

<template>
  <WorkflowPage :path="`/api/statute-changes/${id}`" topic="statute-changes" :title="change => `${words.LawStopKind[change.kind].word}《${change.law}》`"
    :state="change => words.StatuteChangeState[change.state]"
    :facts="change => [
      ['涉及条文', change.articles ? `第${change.articles}条` : '整部法规'], ['起始日期', paperDate(change.firstDay)],
      ['暂停截止日期', change.kind === 'suspension' ? (change.lastDay ? paperDate(change.lastDay) : '未定') : null], ['取代它的法规', change.replacedBy],
      ['依据文件', change.document], ['以此为依据的文书', change.keepsPapers ? '照常制作' : '引用该法规时停止制作'],
      ['登记或最后修改', change.enteredByName], ['核对人', change.confirmedByName],
    ]"
    :initial="change => ({ ...change })" :overrides="() => changeOverrides"
    :form="(_, act) => act === 'correct' ? { success: '更正稿已保存，另一人核对后生效' } : undefined"
    :looks="{ confirm: { primary: true, confirm: '是否已核对依据文件和影响范围？启用后，相关案件和文书按本记录办理。' }, withdraw: { danger: true } }">
    <template #default="{ thing }">
      <LawImpact v-if="session.may('readCases') && ['drafted', 'inUse'].includes(thing.state)" :key="thing.version" :of="{ change: thing.id }" />
    </template>
  </WorkflowPage>
</template>
