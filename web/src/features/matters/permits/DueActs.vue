<script setup lang="ts">
import { computed } from 'vue'
import { call } from '@/api/client'
import { useSession } from '@/frame/session'
import { perform, confirmAction } from '@/ui/feedback'
import AnswerButton from './AnswerButton.vue'
import { sayTally, type Due } from './permit'

/** The actions that officers and enterprises can take on permit deadlines. */
const props = defineProps<{ rows: readonly Due[], link?: boolean }>()
const emit = defineEmits<{ done: [] }>()
const session = useSession()
const openRows = computed(() => props.rows.filter(row => session.may('checkOrders') ? row.canRemind : row.isOpen))
const duesTitle = computed(() => `${openRows.value[0]?.title ?? ''}${openRows.value.length > 1 ? `等 ${openRows.value.length} 项` : ''}`)

async function remind() {
  const ids = openRows.value.map(row => row.id)
  if (!await confirmAction(`就${duesTitle.value}提醒企业？事项列入企业的待办，已订阅消息的企业同时收到消息。`, '提醒')) return
  sayTally(await perform(() => call('POST', '/api/permit-dues/remind', { ids })))
  emit('done')
}
</script>

<template>
  <template v-if="session.may('checkOrders')">
    <AnswerButton path="/api/permit-dues/check" word="核对" :rows="rows.filter(row => !row.onFile)" :link="link" primary
      next="仅已过期限的事项可记为逾期未完成，企业会收到提醒。" @done="emit('done')" />
    <el-button v-if="openRows.length" :link="link" :type="link ? 'primary' : 'default'" @click="remind">提醒企业</el-button>
    <AnswerButton path="/api/permit-answers/take-back" word="撤回" :rows="rows.filter(row => row.canTakeBack)" :link="link" next="撤回最近一次登记。"
      @done="emit('done')" />
  </template>
  <AnswerButton v-else-if="session.may('answerOrders')" path="/api/permit-dues/own" word="告知已完成" :rows="openRows" :link="link" primary
    :initial="{ remark: `${duesTitle}已完成。` }" next="告知不能代替在全国排污许可证管理信息平台上提交。" @done="emit('done')" />
</template>
