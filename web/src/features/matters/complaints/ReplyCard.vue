<script setup lang="ts">
import { computed, ref } from 'vue'
import { call } from '@/api/client'
import { asProblem } from '@/api/problem'
import ActionButtons from '@/ui/ActionButtons.vue'
import ActionDialog from '@/ui/ActionDialog.vue'
import DraftButton from '@/ui/assistant/DraftButton.vue'
import FormField from '@/ui/FormField.vue'
import { maxLengthOf } from '@/ui/limits'
import type { PageAction } from '@/ui/nextActions'
import { showSuccess } from '@/ui/feedback'
import { useUnloadWarning } from '@/ui/useUnloadWarning'
import { plainText } from '@/ui/format'
import { optionsOf } from '@/ui/tone'
import type { Complaint, Progress } from './complaint'
import StepCard from './StepCard.vue'

/** 答复, drafted from the record. The sender states whether the complaint was true, and thereby approves the officers' findings. */
const props = defineProps<{ one: Complaint, version: number, progress: Progress, draft: NonNullable<Progress['draft']>, others: PageAction[] }>()
const emit = defineEmits<{ done: [], act: [key: string] }>()
const task = computed(() => props.progress.task)
const verdicts = {
  proved: { word: '反映属实', sentence: '经查，您反映的情况属实。' },
  partlyProved: { word: '部分属实', sentence: '经查，您反映的情况部分属实。' },
  unproved: { word: '未发现所反映的问题', sentence: '经查，未发现您反映的问题。' },
}
const chosenVerdict = ref<keyof typeof verdicts>()
const verdict = computed({ get: () => chosenVerdict.value ?? props.draft.verdict ?? undefined, set: now => { chosenVerdict.value = now } })
const isVerdictOpen = computed(() => Boolean(props.progress.seen) && !verdict.value)
const replyToAll = ref(true)
const isJointReply = computed(() => replyToAll.value && props.progress.together.length > 0)
const opening = computed(() => (isJointReply.value ? props.draft.general : props.draft.opening))
const parts = computed(() => props.draft.parts.map((part, at) => ({
  head: props.draft.parts.length > 1 ? `${'一二三'[at]}、${part.head}。` : '',
  pieces: part.pieces,
  verdict: at === 0 && verdict.value ? verdicts[verdict.value].sentence : '',
})))
const draftText = computed(() => [
  opening.value, ...parts.value.map(part => part.head + part.pieces.map(piece => piece.text).join('') + part.verdict), '感谢您的监督。', props.draft.signed,
].join('\n'))
/** Undefined while the draft is unedited. If there is no record to draft from, a person writes the reply. */
const typedText = ref(props.draft.parts.length ? undefined : '')
useUnloadWarning(() => Boolean(typedText.value) && typedText.value !== draftText.value)
const [busy, fault] = [ref(false), ref('')]
const verb = computed(() => (task.value?.mayReview ? '审核并答复' : '答复'))
const actionHint = computed(() => {
  if (isVerdictOpen.value) return '核查情况不足以判断所反映的问题是否属实，请选择，或退回补查。'
  if (task.value?.mayReview) return '一次完成：审核通过、办结任务、答复'
  return task.value && ['feedback', 'verified'].includes(task.value.state) ? '任务由另一人审核，此处仅作答复' : '举报人凭查询码看到全文'
})
async function send() {
  [busy.value, fault.value] = [true, '']
  try {
    await call('POST', `/api/complaints/${props.one.id}/reply`, {
      version: props.version, reply: typedText.value ?? draftText.value, all: isJointReply.value,
      proved: verdict.value ? verdict.value !== 'unproved' : null, partly: verdict.value === 'partlyProved',
      taskVersion: task.value?.mayReview ? task.value.version : null,
    })
    showSuccess('已答复')
  }
  catch (thrown) { fault.value = asProblem(thrown).title }
  busy.value = false
  emit('done')
}

const isSendBackOpen = ref(false)
const sendBackForm = ref({ reason: '' })
const sendBack = () => call('POST', `/api/tasks/${task.value!.id}/send-back`, { version: task.value!.version, reason: sendBackForm.value.reason })
</script>

<template>
  <StepCard :number="4" title="答复" stands="due" :note="draft.parts.length ? '已按核查情况拟稿' : '暂无可引用的记录，请自行填写'">
    <template v-if="draft.parts.length" #aside>
      <button type="button" class="as-link"
        @click="typedText = typedText === undefined ? draftText : undefined">{{ typedText === undefined ? '修改' : '恢复拟稿' }}</button>
    </template>
    <el-input v-if="typedText !== undefined" v-model="typedText" type="textarea" :autosize="{ minRows: 10 }"
      :maxlength="maxLengthOf('/api/complaints/{}/reply', 'reply')" aria-label="答复"
      placeholder="核查内容、结果及处理情况" />
    <div v-else class="draft">
      <p>{{ opening }}</p>
      <p v-for="(part, at) in parts" :key="at">
        <b>{{ part.head }}</b>
        <template v-for="(piece, place) in part.pieces" :key="place">
          <RouterLink v-if="piece.path" :to="piece.path" :title="`出处：${piece.source}`">{{ plainText(piece.text) }}</RouterLink>
          <template v-else>{{ piece.text }}</template>
        </template>{{ part.verdict }}
      </p>
      <p>感谢您的监督。</p>
      <p class="signed">{{ draft.signed }}</p>
      <p class="hint key"><span>带底色的字</span>取自笔录和文书，点击可查看出处。未写入举报人信息、复查日期和尚未决定的事项。</p>
    </div>
    <template #foot>
      <DraftButton :model-value="typedText ?? draftText" label="答复" :of="{ complaintId: one.id }" @update:model-value="typedText = $event" />
      <el-radio-group v-if="progress.seen" v-model="verdict" aria-label="反映的情况是否属实" size="small" :options="optionsOf(verdicts)" />
      <el-checkbox v-if="progress.together.length" v-model="replyToAll" size="small" :title="progress.together.map(other => other.number).join('、')">
        一并答复同一事项的其他 {{ progress.together.length }} 件
      </el-checkbox>
      <p :class="fault ? 'fault' : 'hint'" :role="fault ? 'alert' : undefined">{{ fault || actionHint }}</p>
      <div class="buttons">
        <el-button type="primary" :loading="busy" :disabled="isVerdictOpen" @click="send">{{ verb }}</el-button>
        <el-button v-if="task?.maySendBack" @click="isSendBackOpen = true">退回补查</el-button>
        <ActionButtons v-if="others.length" :acts="others" @act="key => emit('act', key)" />
      </div>
      <ActionDialog v-model="sendBackForm" v-model:open="isSendBackOpen" title="退回补查" verb="退回" next="执法人员重新检查或补充反馈。" :save="sendBack" @done="emit('done')">
        <FormField v-slot="{ id }" field="reason" label="补查事项" required><el-input :id="id" v-model="sendBackForm.reason" type="textarea"
          :rows="3" /></FormField>
      </ActionDialog>
    </template>
  </StepCard>
</template>

<style scoped>
.draft { display: flex; flex: 1 0 auto; flex-direction: column; gap: 6px; padding: 10px var(--gap-3); border: 1px solid #cfd7d3; border-radius: var(--radius); }
.draft p { line-height: 1.7; }
.draft a, .key span { border-bottom: 1px solid var(--accent); background: var(--accent-soft); color: inherit; text-decoration: none; }
.signed { text-align: right; } .key { margin-top: auto; font-size: 12px; }
.buttons { display: flex; flex-wrap: wrap; align-items: flex-start; gap: var(--gap-2); } .buttons .el-button + .el-button { margin-left: 0; }
</style>
