<script setup lang="ts">
import { computed } from 'vue'
import { useSession } from '@/frame/session'
import { plainText, today } from '@/ui/format'
import AnswerButton from './AnswerButton.vue'
import { unsettled, type Question } from './permit'

/** The officer's actions on report gaps or missing permits, for one source or for many. */
const props = defineProps<{ rows: readonly Question[] }>()
const emit = defineEmits<{ done: [] }>()
const session = useSession()
const openRows = computed(() => props.rows.filter(unsettled))
const askableRows = computed(() => props.rows.filter(row => row.state === 'open' || row.state === 'answered'))
const singleRow = computed(() => (props.rows.length === 1 ? props.rows[0] : undefined))
</script>

<template>
  <el-button v-if="singleRow?.path" @click="$router.push(singleRow.path)">{{ singleRow.state === 'clue' ? '查看线索' : '查看核实情况和说明' }}</el-button>
  <template v-if="session.may('checkOrders')">
    <AnswerButton path="/api/permit-answers/ask" word="要求企业说明" :rows="askableRows" :initial="{ dueOn: today(7) }" next="列入企业的待办；如企业无账号，请另行通知。"
      primary @done="emit('done')">
      <p v-if="askableRows[0]" class="hint">{{ singleRow ? '企业将看到' : '各企业仅可查看本企业的情况，例如' }}：{{ plainText(askableRows[0].facts + askableRows[0].request) }}</p>
    </AnswerButton>
    <AnswerButton path="/api/permit-answers/clue" word="登记线索" :rows="openRows" next="每项登记一条线索，立案期限从今天起算。" @done="emit('done')">
      <p v-if="singleRow" class="hint">线索内容：{{ plainText(singleRow.facts) }}</p>
    </AnswerButton>
    <AnswerButton path="/api/permit-answers/settle" word="核实无问题" :rows="openRows" next="移到“已处理”，可撤回。" @done="emit('done')" />
    <AnswerButton path="/api/permit-answers/take-back" word="撤回结论" :rows="rows.filter(row => row.state === 'settled')" @done="emit('done')" />
  </template>
</template>
