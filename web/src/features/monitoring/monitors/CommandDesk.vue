<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import { call, get } from '@/api/client'
import { asProblem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import { showProblem } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import ConversationView from './ConversationView.vue'

/** Composes a command for a logger and shows the conversation as it goes. */
const props = defineProps<{ monitor: string, connected: boolean }>()

type Input = Schemas['SendCommandCommandInput']
type Form = Schemas['SendCommandCommandForm']

const forms = useLoad(() => get('/api/commands'))
const chosenCommand = ref<number>()
const values = reactive<Record<string, string>>({})
const codes = reactive<Record<string, string>>({})
const faults = ref<Record<string, readonly string[]>>({})
const isSending = ref(false)
const conversation = ref<string>()
const conversationLoad = useLoad(() => (conversation.value ? get(`/api/conversations/${conversation.value}`) : Promise.resolve(undefined)))
useLive('conversations', () => void conversationLoad.reload())

const form = computed(() => forms.data.value?.find(one => one.command === chosenCommand.value))
const groups = computed(() => {
  const formsByGroup = new Map<string, Form[]>()
  for (const one of forms.data.value ?? []) formsByGroup.set(one.group, [...(formsByGroup.get(one.group) ?? []), one])
  return [...formsByGroup]
})
watch(chosenCommand, () => {
  for (const key of Object.keys(values)) delete values[key]
  faults.value = {}
})

const nameOf = (input: Input) => (input.name.startsWith('*') ? `${codes[input.name] ?? ''}${input.name.slice(1)}` : input.name)
const placeholderOf = (input: Input) =>
  input.type === 'time'
    ? '例如 20261121080000'
    : input.type === 'clock'
      ? '例如 080000'
      : input.low !== null && input.high !== null
        ? `${input.low} 至 ${input.high}`
        : input.optional
          ? '选填'
          : ''
const faultOf = (input: Input) => (faults.value[nameOf(input)] ?? faults.value[input.name] ?? []).join('；')

async function sendCommand() {
  if (!form.value) return
  isSending.value = true
  faults.value = {}
  try {
    const fields: Record<string, string> = {}
    for (const input of form.value.inputs) if (values[input.name]?.trim()) fields[nameOf(input)] = values[input.name]!.trim()
    conversation.value = await call('POST', `/api/links/${props.monitor}/commands`, { command: form.value.command, fields })
    await conversationLoad.reload()
  }
  catch (thrown) {
    const problem = asProblem(thrown)
    faults.value = problem.errors
    showProblem(thrown)
  }
  finally {
    isSending.value = false
  }
}
</script>

<template>
  <section class="desk">
    <h2 class="gap-below">下发命令</h2>
    <p v-if="!connected" class="quiet muted gap-below">该数采仪当前未连接，命令无法送达；上线后即可发送。</p>
    <div class="row">
      <el-select v-model="chosenCommand" filterable placeholder="选择命令" aria-label="选择命令" class="choose">
        <el-option-group v-for="[group, all] in groups" :key="group" :label="group">
          <el-option v-for="one in all" :key="one.command" :value="one.command" :label="`${one.name}（${one.command}）`" />
        </el-option-group>
      </el-select>
      <template v-if="form">
        <label v-for="input in form.inputs" :key="input.name" class="field">
          <span>{{ input.label }}{{ input.optional ? '' : ' *' }}{{ input.unit ? `（${input.unit}）` : '' }}</span>
          <span class="pair">
            <el-input v-if="input.name.startsWith('*')" v-model="codes[input.name]" placeholder="因子编码" class="small" aria-label="因子编码" />
            <el-input v-model="values[input.name]" :placeholder="placeholderOf(input)" />
          </span>
          <em v-if="faultOf(input)" role="alert">{{ faultOf(input) }}</em>
        </label>
      </template>
      <el-button type="primary" :disabled="!form || !connected" :loading="isSending" @click="sendCommand">发送</el-button>
    </div>
    <p v-if="chosenCommand === 1014" class="quiet muted gap-below">仅在必须指定密钥时使用：填写 16 位字母或数字，加密下发，数采仪确认后自动登记。平时请使用上方的“更换密钥”。</p>
    <ConversationView v-if="conversationLoad.data.value" :row="conversationLoad.data.value" />
  </section>
</template>

<style scoped>
.desk { margin-bottom: var(--gap-4); padding: var(--gap-3); background: var(--surface); border: 1px solid var(--line); border-radius: var(--radius); }
.row { display: flex; flex-wrap: wrap; gap: var(--gap-3); align-items: flex-end; }
.choose { width: 280px; }
.field { display: grid; gap: 2px; color: var(--ink-2); font-size: 13px; }
.field em { color: var(--overdue); font-style: normal; }
.pair { display: flex; gap: 4px; }
.small { width: 100px; }
</style>
