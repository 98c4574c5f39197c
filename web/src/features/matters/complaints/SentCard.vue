<script setup lang="ts">
import { computed } from 'vue'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import { copyText } from '@/ui/copyText'
import { dayName, dayText, plainText, shortText } from '@/ui/format'
import { channelWord, lastText, type Beside, type Complaint, type Progress } from './complaint'
import StepCard from './StepCard.vue'

/** Shows the party against which the complaint was accepted, and the officers who were sent. */
const props = defineProps<{ one: Complaint, beside: Beside, progress: Progress, by?: string }>()
const session = useSession()
const demands = computed(() => {
  const task = props.progress.task
  return [task?.visitOn && `${dayName(task.visitOn)}到场`, task?.feedbackBy && `${lastText(task.feedbackBy)}前反馈`, task?.instruction].filter(Boolean).join('，')
})
</script>

<template>
  <StepCard :number="2" title="受理并派发" :stands="one.acceptedAt ? 'done' : 'ahead'"
    :note="one.acceptedAt ? [`${shortText(one.acceptedAt)} 受理`, by].filter(Boolean).join(' · ') : one.state === 'received' ? '等待受理' : ''">
    <template v-if="one.state === 'accepted' && session.may('triageClues')" #aside>
      <RouterLink :to="`/correct/${one.id}?field=enterpriseId`">更正被反映方</RouterLink>
    </template>
    <p v-if="!one.acceptedAt && !one.enterpriseName" class="hint">
      {{ one.state === 'received' ? '由执法负责人受理并派发。' : one.importedOn ? '导入的记录不含受理和派发情况。' : '未受理。' }}
    </p>
    <dl v-else class="facts">
      <dt>被反映方</dt>
      <dd><RouterLink v-if="one.enterpriseId" :to="`/sources/${one.enterpriseId}`">{{ plainText(one.enterpriseName ?? '') }}</RouterLink>
        <template v-else>{{ plainText(one.enterpriseName ?? '到现场后确定') }}</template></dd>
      <template v-if="progress.task?.crew.length"><dt>执法人员</dt><dd>{{ progress.task.crew.join('、') }}</dd></template>
      <template v-if="progress.task?.unsigned"><dt>审批</dt><dd>{{ plainText(progress.task.unsigned) }}</dd></template>
      <template v-if="demands && !progress.seen"><dt>要求</dt><dd>{{ plainText(demands) }}</dd></template>
      <template v-if="beside.clue">
        <dt>线索</dt>
        <dd><RouterLink :to="`/clues/${beside.clue.id}`">{{ beside.clue.number }}</RouterLink> <span class="hint">{{ beside.clue.state }}
          <template v-if="beside.clue.assignBy">，应在{{ dayText(beside.clue.assignBy) }}前派发</template></span></dd>
      </template>
      <template v-if="progress.task">
        <dt>任务</dt>
        <dd><RouterLink :to="`/tasks/${progress.task.id}`">{{ progress.task.number }}</RouterLink>
          <span class="hint">{{ ` ${words.TaskState[progress.task.state].word}` }}</span></dd>
      </template>
      <template v-if="progress.receipt && !progress.seen">
        <dt>回告</dt>
        <dd>{{ plainText(progress.receipt) }}
          <button type="button" class="as-link" @click="copyText(progress.receipt, `已复制，请粘贴到${channelWord(one)}的平台`)">复制回告</button></dd>
      </template>
    </dl>
  </StepCard>
</template>
