<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { post } from '@/api/client'
import RequestForm from '@/ui/RequestForm.vue'
import type { FormValues } from '@/ui/formOptions'
import { isSetting, type RuleRow } from './rule'

/** Confirms several rules with one statement. */
const chosenRules = shallowRef<RuleRow[]>([])
const open = ref(false)
const hasOriginal = computed(() => !chosenRules.value.every(isSetting))
let reloadList = () => Promise.resolve()

function begin(rules: RuleRow[], reload: () => Promise<void>) {
  [chosenRules.value, reloadList, open.value] = [rules, reload, true]
}
defineExpose({ begin })

/** Confirms the rules one at a time. Rules already confirmed stay confirmed when a later one is refused. */
async function confirm(body: FormValues) {
  for (const rule of chosenRules.value) {
    await post(`/api/rules/${rule.digest}/confirm`, isSetting(rule) ? { ...body, source: '本系统的设置，无原文' } : body)
    chosenRules.value = chosenRules.value.filter(one => one !== rule)
  }
}
</script>

<template>
  <RequestForm v-model:open="open" path="/api/rules/{}/confirm" :title="`确认 ${chosenRules.length} 条规则`" verb="确认" next="每条规则各记一次确认。"
    :overrides="{ source: hasOriginal ? { kind: 'text' } : null, note: { example: hasOriginal ? '例如：有原文的逐项核对一致；设置已阅，同意采用' : '例如：已逐项阅读，同意采用' } }"
    :send="confirm" @done="reloadList()">
    <template #above>
      <ul class="chosen"><li v-for="rule in chosenRules" :key="rule.digest">
        <RouterLink :to="`/rules/${rule.digest}`" target="_blank">{{ rule.title }}</RouterLink>{{ ' ' }}
        <span class="hint">{{ isSetting(rule) ? '本系统的设置，无原文' : rule.document }}</span>
      </li></ul>
    </template>
  </RequestForm>
</template>

<style scoped>
.chosen { max-height: 200px; margin: 0; padding-left: 1.3em; overflow: auto; }
</style>
