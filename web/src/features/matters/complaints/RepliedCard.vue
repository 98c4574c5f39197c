<script setup lang="ts">
import { computed } from 'vue'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import RequestButton from '@/ui/RequestButton.vue'
import { copyText } from '@/ui/copyText'
import StateTag from '@/ui/StateTag.vue'
import { plainText, shortText } from '@/ui/format'
import AppealList from './AppealList.vue'
import { channelWord, type Beside, type Complaint } from './complaint'
import StepCard from './StepCard.vue'

/** Shows 答复 before it can be written and after it was given, with the informant's rating. */
const props = defineProps<{ one: Complaint, beside: Beside }>()
const emit = defineEmits<{ done: [] }>()
const session = useSession()
const isPending = computed(() => ['received', 'accepted'].includes(props.one.state))
const plannedParts = [['核查情况', '取自检查笔录'], ['处理情况', '取自已送达的文书和问题清单'], ['下一步工作', '取自整改要求']] as const
const mayReward = computed(() => props.one.named && props.one.clueId && props.beside.clue?.findings && (props.beside.reward?.state ?? 'refused') === 'refused')
</script>

<template>
  <StepCard :number="4" :title="one.state === 'declined' ? '不受理的理由' : '答复'" :stands="isPending ? 'ahead' : 'done'"
    :note="isPending ? '核查后自动拟稿' : one.repliedAt ? shortText(one.repliedAt) : ''">
    <template v-if="one.reply" #aside>
      <button type="button" class="as-link" @click="copyText(one.reply, one.outerNumber ? `已复制，请粘贴到${channelWord(one)}的平台` : '已复制')">复制答复</button>
    </template>
    <template v-if="isPending">
      <div v-for="([head, from], at) in plannedParts" :key="head" class="ahead"><h3>{{ '一二三'[at] }}、{{ head }}</h3><p class="hint">{{ from }}</p></div>
    </template>
    <p v-if="one.reply" class="said">{{ plainText(one.reply) }}</p>
    <p v-if="one.reply && one.outerNumber && !one.importedOn" class="hint">本系统不会向{{ channelWord(one) }}的平台提交，请复制后在该平台回复。</p>
    <dl class="facts">
      <template v-if="one.proved !== null"><dt>是否属实</dt><dd>{{ one.proved ? one.provedAs ?? '属实' : '不属实' }}</dd></template>
      <template v-if="one.forwardedTo"><dt>承办部门</dt><dd>{{ plainText(one.forwardedTo) }}</dd></template>
      <template v-if="one.satisfaction">
        <dt>评价</dt><dd><StateTag v-bind="words.Satisfaction[one.satisfaction]" /> {{ plainText(one.remark ?? '') }}</dd>
      </template>
      <template v-if="one.calledBack"><dt>回访</dt><dd>{{ plainText(one.calledBack) }}</dd></template>
      <template v-if="beside.reward">
        <dt>奖励</dt>
        <dd><RouterLink :to="`/rewards/${beside.reward.id}`">{{ beside.reward.amount }} 元</RouterLink>
          <StateTag v-bind="words.RewardState[beside.reward.state]" /></dd>
      </template>
    </dl>
    <AppealList :appeals="one.appeals" />
    <p v-if="mayReward && session.may('triageClues')">
      <RequestButton :path="`/api/complaints/${one.id}/reward`" word="提出奖励" next="按罚款和等级计算金额，由另一人审批。" size="small" @done="emit('done')" />
    </p>
  </StepCard>
</template>

<style scoped>
.ahead p { margin-top: 4px; padding: 14px var(--gap-3); border: 1px dashed #cfd7d3; border-radius: var(--radius); }
</style>
