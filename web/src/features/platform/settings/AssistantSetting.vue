<script setup lang="ts">
import { ref, watch } from 'vue'
import { call, get } from '@/api/client'
import type { Answer } from '@/api/served'
import { useMenuChoices } from '@/frame/menuChoices'
import ActionDialog from '@/ui/ActionDialog.vue'
import AssistantProgress from '@/ui/assistant/AssistantProgress.vue'
import { useAssistant } from '@/ui/assistant/useAssistant'
import FormField from '@/ui/FormField.vue'
import StateTag from '@/ui/StateTag.vue'
import { plainText } from '@/ui/format'
import SettingRow from './SettingRow.vue'
import { useSetting } from './useSetting'

const toForm = ({ enabled, address, model, waitSeconds, atOnce, maxTokens }: Answer<'/api/settings/assistant'>) =>
  ({ enabled: enabled || !address, address, model, waitSeconds, atOnce, maxTokens, key: '', keyless: false })
const { load, open, form, edit } = useSetting('assistant', () => get('/api/settings/assistant'), toForm)
const toRequest = ({ key, keyless, ...rest }: ReturnType<typeof toForm>) => ({ version: 0, longest: false, ...rest, key: keyless ? '' : key.trim() || null })
const save = () => call('PUT', '/api/settings/assistant', toRequest(form.value!))
const [menu, assistant, answer] = [useMenuChoices(), useAssistant(), ref<string>()]

async function testConnection(values: ReturnType<typeof toForm>) {
  answer.value = undefined
  answer.value = (await assistant.ask('/api/settings/assistant/test', { ...toRequest(values), longest: true }))?.answer
}
// A result holds only for the values that were tested.
watch([open, form], () => {
  assistant.cancel()
  answer.value = undefined
}, { deep: true })
</script>

<template>
  <SettingRow name="assistant" title="智能助手" purpose="连接上级提供的大模型，用于查询法规、举报分类、起草文字。" verb="设置智能助手" :load="load" @edit="edit">
    <template #default="{ view }">
      <p v-if="view.enabled"><StateTag word="已启用" tone="good" /> {{ plainText(view.model) }}，{{ plainText(view.address) }}</p>
      <p v-else><StateTag word="未启用" tone="paused" /> 其他功能不受影响。<a href="/manual/assistant" target="_blank" rel="noopener">如何接入</a></p>
      <AssistantProgress v-if="!open" :asking="assistant" />
      <p v-if="answer && !open" role="status"><StateTag word="连接正常" tone="good" /> 模型回答：{{ plainText(answer) }}</p>
    </template>
    <template #more="{ view }">
      <el-button v-if="view.enabled" :disabled="assistant.busy.value" @click="testConnection(toForm(view))">测试连接</el-button>
      <RouterLink v-if="menu.assistantLog" to="/assistant-calls">调用记录</RouterLink>
    </template>
  </SettingRow>
  <ActionDialog v-if="form" v-model="form" v-model:open="open" title="智能助手" verb="保存" next="隐去个人信息的案情和企业名称将发送给该服务。" :save="save"
    @done="load.reload(); menu.load()">
    <p><el-checkbox v-model="form.enabled">启用智能助手</el-checkbox></p>
    <FormField v-slot="{ id }" field="address" label="服务地址" hint="请向服务提供单位索取“OpenAI 兼容接口”的地址，原样粘贴。">
      <el-input :id="id" v-model="form.address" maxlength="300" />
    </FormField>
    <FormField v-slot="{ id }" field="model" label="模型名称"><el-input :id="id" v-model="form.model" maxlength="200" autocomplete="off" /></FormField>
    <FormField v-slot="{ id }" field="key" label="密钥">
      <el-input :id="id" v-model="form.key" type="password" autocomplete="new-password" :disabled="form.keyless"
        :placeholder="load.data.value?.hasKey ? '已加密保存；留空表示不更换' : '服务无需密钥时不填'" />
      <el-checkbox v-if="load.data.value?.hasKey" v-model="form.keyless">删除已保存的密钥</el-checkbox>
    </FormField>
    <div class="limits">
      <FormField v-slot="{ id }" field="waitSeconds" label="最长等待（秒）">
        <el-input-number :id="id" v-model="form.waitSeconds" :controls="false" :precision="0" :value-on-clear="120" />
      </FormField>
      <FormField v-slot="{ id }" field="atOnce" label="同时调用数">
        <el-input-number :id="id" v-model="form.atOnce" :controls="false" :precision="0" :value-on-clear="4" />
      </FormField>
      <FormField v-slot="{ id }" field="maxTokens" label="回答长度上限（词元）">
        <el-input-number :id="id" v-model="form.maxTokens" :controls="false" :precision="0" placeholder="一般不填" />
      </FormField>
    </div>
    <div class="test">
      <el-button :disabled="assistant.busy.value" @click="testConnection(form)">测试连接</el-button>
      <AssistantProgress :asking="assistant" />
      <p v-if="answer" role="status"><StateTag word="连接正常" tone="good" /> 模型回答：{{ plainText(answer) }}</p>
    </div>
  </ActionDialog>
</template>

<style scoped>
.limits { display: grid; grid-template-columns: repeat(auto-fit, minmax(150px, 1fr)); gap: var(--gap-3); }
.test { display: grid; grid-template-columns: auto minmax(0, 1fr); gap: var(--gap-3); align-items: center; }
</style>
