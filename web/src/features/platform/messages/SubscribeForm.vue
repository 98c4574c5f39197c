<script setup lang="ts">
import { useDivisions } from '@/frame/divisions'
import RequestForm from '@/ui/RequestForm.vue'
import { plainText } from '@/ui/format'
import { choicesFrom, type FieldOverrides, type FormValues } from '@/ui/formOptions'
import { addressWords, levelWords, type Choices } from './message'

/** A post chooses which notifications it receives; an administrator subscribes a work group's robot to an area. */
const props = defineProps<{ choices: Choices, group?: boolean }>()
const open = defineModel<boolean>('open', { required: true })
const divisions = useDivisions()

function fitFields(filled: FormValues): FieldOverrides {
  const channels = props.choices.channels.filter(one => props.group || !one.robot)
  const chosen = channels.find(one => one.id === filled.channelId)
  return {
    channelId: {
      choices: Object.fromEntries(channels.map(one => [one.id, `${plainText(one.name)}（${one.kindWord}${one.enabled ? '' : '，停用'}）`])),
      hint: channels.length ? '' : '暂无可用的通道，请联系系统管理员建立。',
    },
    group: props.group ? { required: true } : null, division: props.group ? { required: true, kind: 'division' } : null,
    address: chosen && !chosen.robot ? { label: addressWords(chosen.kind), required: true } : { when: () => false },
    kinds: { choices: choicesFrom(props.choices.kinds) }, leastLevel: { choices: levelWords },
  }
}
</script>

<template>
  <RequestForm v-model:open="open" path="/api/messages/subscriptions" :title="group ? '为工作群订阅' : '新增订阅'" verb="订阅" success="已订阅"
    :initial="{ division: divisions.tree[0]?.code }" :overrides="fitFields" :order="['channelId', 'group', 'division']" />
</template>
