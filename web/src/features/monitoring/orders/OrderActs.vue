<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { showSuccess } from '@/ui/feedback'
import type { OrderFileView } from './order'

/** The officer's decisions on an order: each with its reason. */
const props = defineProps<{ order: OrderFileView }>()
const emit = defineEmits<{ done: [] }>()
const act = defineModel<string>({ required: true })
const model = ref({ reason: '', acceptMarks: true })
watch(act, () => { model.value = { reason: '', acceptMarks: true } })
const marks = computed(() => props.order.answers[0]?.marks ?? [])

const orderPath = () => `/api/orders/${props.order.id}` as const
const reasonBody = () => ({ reason: model.value.reason, version: props.order.version })
const reviewBody = () => ({ ...reasonBody(), acceptMarks: false })
const decisions: Record<string, { title: string, verb: string, next: string, hint: string, done: string, send: () => Promise<unknown> }> = {
  accept: {
    title: '采纳企业说明', verb: '采纳并办结', next: '督办单办结；采纳的标记会使相应时段重新判定。', hint: '例如：校准记录与数据时段一致，说明属实。', done: '已采纳，督办单办结',
    send: () => call('POST', `${orderPath()}/accept`, { ...reasonBody(), acceptMarks: marks.value.length > 0 && model.value.acceptMarks }),
  },
  sendBack: {
    title: '退回企业重新反馈', verb: '退回', next: '反馈期限按督办规则重新起算，企业须重新反馈。', hint: '例如：未附治理设施运行记录，请补充。', done: '已退回企业',
    send: () => call('POST', `${orderPath()}/send-back`, reviewBody()),
  },
  uphold: {
    title: '核实为超标', verb: '核实并转为线索', next: '系统自动登记线索，进入核实和立案程序。', hint: '例如：企业承认超标，说明的原因不构成豁免。', done: '已核实，转为线索',
    send: () => call('POST', `${orderPath()}/uphold`, reviewBody()),
  },
  urge: {
    title: '催办', verb: '催办', next: '催办记入办理记录，并按订阅提醒对方。', hint: '例如：反馈期限将至，请尽快核实反馈。', done: '已催办',
    send: () => call('POST', `${orderPath()}/urge`, reasonBody()),
  },
  withdraw: {
    title: '撤销督办单', verb: '撤销', next: '督办单结束，理由记入办理记录。', hint: '例如：补传数据后重新判定，原判定均不成立。', done: '已撤销',
    send: () => call('POST', `${orderPath()}/withdraw`, reviewBody()),
  },
}
const decision = computed(() => decisions[act.value])
const open = computed({ get: () => decision.value !== undefined, set: on => { if (!on) act.value = '' } })

async function save() {
  const chosenDecision = decision.value!
  await chosenDecision.send()
  showSuccess(chosenDecision.done)
}
</script>

<template>
  <ActionDialog v-if="decision" v-model="model" v-model:open="open" :title="`${decision.title}：${order.number}`" :verb="decision.verb" :next="decision.next"
    :save="save"
    @done="emit('done')">
    <FormField v-slot="{ id }" field="reason" label="核查意见" required>
      <el-input :id="id" v-model="model.reason" type="textarea" :rows="4" :placeholder="decision.hint" />
    </FormField>
    <el-checkbox v-if="act === 'accept' && marks.length" v-model="model.acceptMarks"
      :label="`同时采纳企业的 ${marks.length} 项标记（${marks.map(mark => mark.name).join('、')}），相应时段重新判定`" />
  </ActionDialog>
</template>
