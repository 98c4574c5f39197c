<script setup lang="ts">
import { getAll, post } from '@/api/client'
import type { Schemas } from '@/api/served'
import DayRange from '@/ui/DayRange.vue'
import RequestButton from '@/ui/RequestButton.vue'
import { showSuccess } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { today } from '@/ui/format'
import { choicesFrom, type FieldOverrides, type FormValues } from '@/ui/formOptions'

/** 排班: fills a range of days with shifts, which the chosen people take in turn. */
const props = defineProps<{ people: Record<string, string> }>()
const organisations = useLoad(() => getAll('/api/organisations'), false)
const patterns = { two: '两班：白班 08:00、夜班 20:00', three: '三班：早班 08:00、中班 16:00、晚班 00:00', one: '一班：08:30 起 24 小时' }
const shiftsOfPattern = {
  two: [{ name: '白班', start: '08:00', hours: 12 }, { name: '夜班', start: '20:00', hours: 12 }],
  three: [{ name: '早班', start: '08:00', hours: 8 }, { name: '中班', start: '16:00', hours: 8 }, { name: '晚班', start: '00:00', hours: 8 }],
  one: [{ name: '值班', start: '08:30', hours: 24 }],
}
const fitFields = (): FieldOverrides =>
  ({ organisationId: { choices: choicesFrom(organisations.data.value) }, turns: { choices: patterns }, personIds: { choices: props.people } })

async function send(body: FormValues, { to, turns }: FormValues) {
  const answer = await post('/api/duty/shifts', { ...body, to, turns: shiftsOfPattern[turns as keyof typeof patterns] }) as Schemas['RosterActionsMade']
  showSuccess(`已排 ${answer.shifts} 班`)
}
</script>

<template>
  <RequestButton path="/api/duty/shifts" word="排班" permission="keepRoster" next="按所选顺序轮换；如有变动可逐班换人。" :overrides="fitFields" :send="send"
    :initial="() => ({ from: today(), to: today(29), turns: 'two', perShift: 1 })" @open="organisations.reload">
    <template #from="{ values }"><DayRange v-model:from="values.from as string" v-model:to="values.to as string" planned /></template>
  </RequestButton>
</template>
