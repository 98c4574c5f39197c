<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { get, getAll } from '@/api/client'
import { words } from '@/api/words'
import RequestForm from '@/ui/RequestForm.vue'
import { perform } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText, today } from '@/ui/format'
import GuideFiles from '../library/GuideFiles.vue'
import { fieldsText } from './expert'

/** Shows the questions put to experts on a case or task and their opinions, with a button to invite an expert. */
const props = defineProps<{ matter: string }>()
const emit = defineEmits<{ moved: [] }>()
const { data, reload } = useLoad(() => get(`/api/advised-matters/${props.matter}`))
function refreshAdvice() {
  void reload()
  emit('moved')
}
useLive('expert-invitations', refreshAdvice)

const [isInviteOpen, choices] = [ref(false), shallowRef<Record<string, string>>({})]
async function openInvite() {
  const experts = await getAll('/api/experts', { state: 'listed' })
  choices.value = Object.fromEntries(experts.map(one => [one.id, plainText(`${one.name}（${one.unit}）${fieldsText(one)}`)]))
  isInviteOpen.value = true
}
</script>

<template>
  <div v-if="data" class="advice">
    <article v-for="one in data.invitations" :key="one.id">
      <p class="in-row">
        <RouterLink :to="`/expert-invitations/${one.id}`">{{ plainText(one.expertName) }}</RouterLink><span class="hint">{{ plainText(one.expertUnit) }}</span>
        <StateTag v-bind="words.InvitationState[one.state]" /><span v-if="one.givenAt" class="hint">{{ dayText(one.givenAt) }}</span>
      </p>
      <p class="hint">问：{{ one.question }}</p>
      <blockquote v-if="one.opinion">{{ one.opinion }}</blockquote>
      <GuideFiles :files="one.enclosures" :at="`/api/expert-invitations/${one.id}`" />
    </article>
    <p class="in-row">
      <span v-if="!data.invitations.length" class="hint">尚未邀请专家。</span>
      <el-button v-if="data.mayInvite" size="small" class="no-print" @click="perform(openInvite)">邀请专家</el-button>
    </p>
    <RequestForm v-model:open="isInviteOpen" path="/api/expert-invitations" title="邀请专家" verb="发出邀请" next="外聘专家请另行联系，再由您录入其答复。"
      :overrides="{ expertId: { kind: 'choice', choices } }" :initial="{ until: today(7) }" :extra-body="{ matterId: matter }" @done="refreshAdvice" />
  </div>
</template>

<style scoped>
article { margin-bottom: var(--gap-3); overflow-wrap: anywhere; }
blockquote { margin: var(--gap-2) 0; padding-left: var(--gap-3); border-left: 3px solid var(--accent); white-space: pre-wrap; }
</style>
