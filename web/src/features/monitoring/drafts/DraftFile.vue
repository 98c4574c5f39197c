<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import { usePage } from '@/frame/usePage'
import ActionButtons from '@/ui/ActionButtons.vue'
import RequestForm from '@/ui/RequestForm.vue'
import DateTimeText from '@/ui/DateTimeText.vue'
import LoadState from '@/ui/LoadState.vue'
import { actionButtons } from '@/ui/nextActions'
import StateTag from '@/ui/StateTag.vue'
import HistoryList from '@/ui/HistoryList.vue'
import { historyOf } from '@/ui/history'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText, today } from '@/ui/format'
import { reasonField } from '@/ui/formOptions'
import RuleContent from '../verdicts/RuleContent.vue'
import TrialTable from './TrialTable.vue'
import { draftStates } from './draft'

const page = usePage(() => load.data.value?.draft.title)
const id = page.param('id')
const load = useLoad(() => get(`/api/rule-drafts/${id}`))
useLive('rules', () => void load.reload())

const currentAct = ref('')
const verb = computed(() => (currentAct.value === 'enact' ? '施行' : '撤回'))
const isUploaded = computed(() => load.data.value?.uploaded === true)
const acts = computed(() => actionButtons(load.data.value?.next, { [isUploaded.value ? 'enact' : 'try']: { primary: true }, withdraw: { danger: true } }))
const ruleHeader = computed(() => JSON.parse(load.data.value?.text ?? '{}') as { issuer?: string, corrects?: string | null, in_force_until?: string | null })
const isVerifying = computed(() => isUploaded.value && currentAct.value === 'enact')
const consequenceText = computed(() => {
  const draft = load.data.value?.draft
  if (currentAct.value !== 'enact') return '草案保留在列表中，无法再试算和施行。'
  if (!isUploaded.value) return `自 ${draft?.inForceFrom} 起的数据按此判定；此前的判定不变。`
  return `记入您的姓名，自 ${draft?.inForceFrom} 起适用。${draft?.kind === 'limits' ? '此后的数据将按新限值重新判定。' : ''}如有误，可重新导入更正。`
})

const endFields = computed(() =>
  (isVerifying.value ? reasonField('核对的内容和结论', '例如：对照公布的文本逐项核对，与原文一致') : reasonField('依据', '例如：2026年第3次局长办公会决定')))
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="in-column">
        <header class="card head page-head">
          <div>
            <h1 class="in-row">{{ data.draft.title }} <StateTag v-bind="draftStates[data.draft.state]" /></h1>
            <p class="hint">
              {{ data.draft.kindWord }} · {{ ruleHeader.issuer }} · {{ data.draft.document }} · 自 {{ dayText(data.draft.inForceFrom) }} 施行
              <template v-if="ruleHeader.in_force_until">，至 {{ ruleHeader.in_force_until }}</template><template v-if="ruleHeader.corrects"> · 更正已有版本</template>
            </p>
          </div>
          <ActionButtons :acts="acts" @act="key => { currentAct = key }" />
        </header>
        <el-alert v-if="isUploaded && data.draft.state === 'draft'" type="warning" :closable="false" show-icon
          :title="`尚未生效。以下为将要保存的内容，${data.mine ? '已进入法制审核人员和局领导的待办，由您以外的一人' : '请法制审核人员或局领导'}对照原文逐项核对后施行。`" />
        <section class="card">
          <el-descriptions :column="2" border size="small">
            <el-descriptions-item label="起草">{{ data.draft.draftedByName }}，<DateTimeText :value="data.draft.draftedAt" /></el-descriptions-item>
            <el-descriptions-item label="理由">{{ plainText(data.draft.reason) }}</el-descriptions-item>
            <template v-if="data.draft.endedAt">
              <el-descriptions-item :label="data.draft.state === 'enacted' ? '施行' : '撤回'">
                {{ data.draft.endedByName }}，<DateTimeText :value="data.draft.endedAt" />
              </el-descriptions-item>
              <el-descriptions-item label="依据">{{ plainText(data.draft.endReason ?? '') }}</el-descriptions-item>
            </template>
          </el-descriptions>
        </section>
        <TrialTable v-if="!isUploaded || data.trials.length" :draft-id="id" :trials="data.trials" :of-clues="data.draft.kind === 'patterns'"
          @look-again="load.reload()" />
        <section class="card"><RuleContent :text="data.text" /></section>
        <section class="card"><h2>办理记录</h2><HistoryList :entries="historyOf(data.steps)" /></section>
      </div>
      <RequestForm v-if="currentAct === 'try'" open :path="`/api/rule-drafts/${id}/trials`" title="在历史数据上试算" verb="开始试算"
        next="按草案和现行规则分别判定，仅列出不同的结果，不写入任何判定。" :initial="{ from: today(-30), to: today(-1) }" @update:open="currentAct = ''"
        @done="load.reload()" />
      <RequestForm v-else-if="currentAct" open :path="`/api/rule-drafts/${id}/${currentAct}`" :title="`${verb}：${data.draft.title}`" :verb="verb"
        :next="consequenceText" :own="endFields" :extra-body="{ version: data.draft.version }" @update:open="currentAct = ''" @done="load.reload()" />
    </template>
  </LoadState>
</template>

<style scoped>
h2 { margin-bottom: var(--gap-2); }
</style>
