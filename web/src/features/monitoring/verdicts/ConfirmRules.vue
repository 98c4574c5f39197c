<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { call } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { isSetting, type RuleRow } from './rule'

/** Confirms several rules with one statement. */
const chosenRules = shallowRef<RuleRow[]>([])
const open = ref(false)
const model = ref({ source: '', note: '' })
const hasOriginal = computed(() => !chosenRules.value.every(isSetting))
let reloadList = () => Promise.resolve()

function begin(rules: RuleRow[], reload: () => Promise<void>) {
  [chosenRules.value, model.value, reloadList, open.value] = [rules, { source: '', note: '' }, reload, true]
}
defineExpose({ begin })

/** Confirms the rules one at a time. Rules already confirmed stay confirmed when a later one is refused. */
async function confirm() {
  for (const rule of chosenRules.value) {
    await call('POST', `/api/rules/${rule.digest}/confirm`, isSetting(rule) ? { ...model.value, source: '本系统的设置，没有原文' } : model.value)
    chosenRules.value = chosenRules.value.filter(one => one !== rule)
  }
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" :title="`确认 ${chosenRules.length} 条规则`" verb="确认" next="每条规则各记一次确认。" :save="confirm" @done="reloadList()">
    <ul class="chosen"><li v-for="rule in chosenRules" :key="rule.digest">
      <RouterLink :to="`/rules/${rule.digest}`" target="_blank">{{ rule.title }}</RouterLink>{{ ' ' }}
      <span class="hint">{{ isSetting(rule) ? '本系统的设置，没有原文' : rule.document }}</span>
    </li></ul>
    <FormField v-if="hasOriginal" v-slot="{ id }" field="source" label="对照的文件" required>
      <el-input :id="id" v-model="model.source" placeholder="例如：生态环境部公布的标准文本" />
    </FormField>
    <FormField v-slot="{ id }" field="note" label="核对的内容和结论" required>
      <el-input :id="id" v-model="model.note" type="textarea" :rows="3"
        :placeholder="hasOriginal ? '例如：有原文的逐项核对一致；设置已阅，同意采用' : '例如：已逐项阅读，同意采用'" />
    </FormField>
  </ActionDialog>
</template>

<style scoped>
.chosen { max-height: 200px; margin: 0; padding-left: 1.3em; overflow: auto; }
</style>
