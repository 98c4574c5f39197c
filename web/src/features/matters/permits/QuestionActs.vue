<script setup lang="ts">
import { computed } from 'vue'
import { useSession } from '@/frame/session'
import { plainText, today } from '@/ui/format'
import AnswerButton from './AnswerButton.vue'
import { unsettled, type Question } from './permit'

/** What an officer does about gaps or missing permits, of one source or of many. */
const props = defineProps<{ rows: readonly Question[] }>()
const emit = defineEmits<{ done: [] }>()
const session = useSession()
const open = computed(() => props.rows.filter(unsettled))
const unasked = computed(() => props.rows.filter(row => row.state === 'open' || row.state === 'answered'))
const only = computed(() => (props.rows.length === 1 ? props.rows[0] : undefined))
</script>

<template>
  <el-button v-if="only?.path" @click="$router.push(only.path)">{{ only.state === 'clue' ? '看线索' : '看问询和说明' }}</el-button>
  <template v-if="session.may('checkOrders')">
    <AnswerButton path="/api/permit-answers/ask" word="要求企业说明" :rows="unasked" :given="{ dueOn: today(7) }" next="进入企业的待办；没有账号的请另行通知。"
      primary @done="emit('done')">
      <p v-if="unasked[0]" class="hint">{{ only ? '企业将看到' : '每家只看到自己的情况，例如' }}：{{ plainText(unasked[0].facts + unasked[0].request) }}</p>
    </AnswerButton>
    <AnswerButton path="/api/permit-answers/clue" word="登记线索" :rows="open" next="每项登记一条线索，立案期限从今天起算。" @done="emit('done')">
      <p v-if="only" class="hint">线索内容：{{ plainText(only.facts) }}</p>
    </AnswerButton>
    <AnswerButton path="/api/permit-answers/settle" word="核实无问题" :rows="open" next="移到“已处理”，可以撤回。" @done="emit('done')" />
    <AnswerButton path="/api/permit-answers/take-back" word="撤回结论" :rows="rows.filter(row => row.state === 'settled')" @done="emit('done')" />
  </template>
</template>
