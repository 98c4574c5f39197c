<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import RequestForm from '@/ui/RequestForm.vue'
import { plainText, today } from '@/ui/format'
import { sayEach } from '../checks/sayEach'
import { decisionWords, followsOf, type Decision, type Matter, type MorningList } from './morning'

/** The form of one decision, for one matter or for many. */
const props = defineProps<{ decision: Decision, matters: readonly Matter[], list: MorningList }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [refused: string[]] }>()
const USUAL_DAYS = 30
const doneWords = { ask: '问题已发送给企业', clue: '已转为线索', normal: '已定为正常', reopen: '已撤回，重新列入核实' }
const singleMatter = computed(() => (props.matters.length === 1 ? props.matters[0] : undefined))
const lastDayOf = (day?: string) => (day && day >= today() ? day : today(USUAL_DAYS))
const initialValues = computed(() => ({
  ask: singleMatter.value && { text: singleMatter.value.draft ?? '' },
  normal: { reason: singleMatter.value?.normal?.reason ?? '', lastDay: lastDayOf(singleMatter.value?.normal?.lastDay) },
  clue: undefined,
  reopen: undefined,
})[props.decision])
function onDone(response: unknown) {
  const answer = response as Schemas['DecideEachAnswer']
  sayEach(answer.note ? '问题已登记' : doneWords[props.decision], answer)
  emit('done', answer.refused.map(one => one.key))
}
</script>

<template>
  <RequestForm v-model:open="open" :path="`/api/morning/${decision}`" :title="`${decisionWords[decision]}：${singleMatter?.subject ?? `${matters.length} 件`}`"
    :verb="decisionWords[decision]" :next="followsOf(list)[decision]" :initial="initialValues" :overrides="singleMatter ? undefined : { text: null }"
    :extra-body="{ keys: matters.map(one => one.key) }" @done="onDone">
    <ul tabindex="0" aria-label="所选事项">
      <li v-for="one in matters" :key="one.key" class="gap-below">
        <b>{{ plainText(one.enterpriseName) }}</b> {{ plainText(decision === 'ask' && !singleMatter ? one.draft ?? '' : `${one.outletName} ${one.subject}`) }}
      </li>
    </ul>
  </RequestForm>
</template>

<style scoped>
ul { max-height: 45vh; margin: 0 0 var(--gap-3); padding: 0; overflow-y: auto; list-style: none; }
</style>
