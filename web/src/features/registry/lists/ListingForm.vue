<script setup lang="ts">
import { watch } from 'vue'
import { get } from '@/api/client'
import RequestForm from '@/ui/RequestForm.vue'
import { useLoad } from '@/ui/useLoad'
import { choicesFrom, type FieldOverrides, type FormValues } from '@/ui/formOptions'
import { groundText } from './ground'

/** Proposes a source for a list. The grounds that would exclude it are shown immediately. */
defineProps<{ source?: { id: string, name: string } }>()
const open = defineModel<boolean>('open', { required: true })
const { data: lists, reload } = useLoad(() => get('/api/listings/lists'), false)
watch(open, now => { if (now) void reload() })

function fitFields(filled: FormValues): FieldOverrides {
  const { grounds = [], categories = [] } = lists.value?.find(list => list.code === filled.list) ?? {}
  const hint = grounds.length ? `不能列入的情形：${grounds.map(groundText).join('；')}。` : ''
  return {
    list: { choices: choicesFrom(lists.value), hint, onChange: () => { filled.category = null } },
    category: { required: true, choices: Object.fromEntries(categories.map(word => [word, word])), when: () => categories.length > 0 },
  }
}
</script>

<template>
  <RequestForm v-model:open="open" path="/api/listings" title="提出列入名单" verb="提出" next="由执法负责人审核；提出人不得审核。"
    :initial="{ enterpriseId: source?.id, list: 'positive' }" :overrides="fitFields" />
</template>
