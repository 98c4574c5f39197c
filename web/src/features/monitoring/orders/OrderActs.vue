<script setup lang="ts">
import { computed } from 'vue'
import { pathOf } from '@/api/client'
import RequestForm from '@/ui/RequestForm.vue'
import { ownField, reasonField } from '@/ui/formOptions'
import type { OrderFileView } from './order'

/** The officer's decisions on an order: each with its reason. */
const props = defineProps<{ order: OrderFileView }>()
const emit = defineEmits<{ done: [] }>()
const act = defineModel<string>({ required: true })

const decisions: Record<string, { title: string, verb: string, next: string, example: string, success: string }> = {
  accept: {
    title: '采纳企业说明', verb: '采纳并办结', next: '督办单办结；采纳的标记将使相应时段重新判定。', example: '例如：校准记录与数据时段一致，说明属实。', success: '已采纳，督办单办结',
  },
  sendBack: { title: '退回企业重新反馈', verb: '退回', next: '反馈期限按督办规则重新起算，企业须重新反馈。', example: '例如：未附治理设施运行记录，请补充。', success: '已退回企业' },
  uphold: {
    title: '核实为超标', verb: '核实并转为线索', next: '系统自动登记线索，进入核实和立案程序。', example: '例如：企业承认超标，说明的原因不构成豁免。', success: '已核实，转为线索',
  },
  urge: { title: '催办', verb: '催办', next: '催办记入办理记录，并按订阅提醒对方。', example: '例如：反馈期限将至，请尽快核实反馈。', success: '已催办' },
  withdraw: { title: '撤销督办单', verb: '撤销', next: '督办单结束，理由记入办理记录。', example: '例如：补传数据后重新判定，原判定均不成立。', success: '已撤销' },
}
const decision = computed(() => decisions[act.value])
const fields = computed(() => {
  const marks = act.value === 'accept' ? props.order.answers[0]?.marks ?? [] : []
  const marksLabel = `同时采纳企业的 ${marks.length} 项标记（${marks.map(mark => mark.name).join('、')}），相应时段重新判定`
  return [...reasonField('核查意见', decision.value?.example), ownField('acceptMarks', marksLabel, 'tick', { required: false, when: () => marks.length > 0 })]
})
</script>

<template>
  <RequestForm v-if="decision" open :path="pathOf(`/api/orders/${order.id}`, act)" :title="`${decision.title}：${order.number}`" :verb="decision.verb"
    :next="decision.next" :success="decision.success" :own="fields" :initial="{ acceptMarks: true }" :extra-body="{ version: order.version }"
    @update:open="act = ''" @done="emit('done')" />
</template>
