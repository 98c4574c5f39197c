<script setup lang="ts">
import { computed, ref } from 'vue'
import { call, get } from '@/api/client'
import { Problem } from '@/api/problem'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { showSuccess } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { addressWords, isRobot, isText, type Channel } from './message'

/** Sends one test message immediately and reports the result. */
const props = defineProps<{ channel: Channel }>()
const emit = defineEmits<{ done: [] }>()
const open = ref(true)
const model = ref({ address: '', kind: isText(props.channel.kind) ? 'order.overdue' : '' })
const templates = useLoad(() => get('/api/messages/templates'))
const customTemplates = computed(() => templates.data.value?.filter(one => !one.usual) ?? [])

async function save() {
  const answer = await call('POST', `/api/messages/channels/${props.channel.id}/test`, { address: model.value.address || null, kind: model.value.kind || null })
  if (!answer.sent) throw new Problem(502, 'message-test', `对方未确认接收：${answer.fault ?? '原因不明'}`, `发送内容为“${answer.text.replace(/\n/g, '，')}”。`)
  showSuccess('对方已接收测试消息，请向收件人确认')
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" :title="`测试“${channel.name}”`" verb="发送测试消息" next="立即发送一条，不受静默时段和停用影响。" :save="save" @done="emit('done')"
    @update:open="on => { if (!on) emit('done') }">
    <FormField v-if="!isRobot(channel.kind)" v-slot="{ id }" field="address" :label="addressWords(channel.kind)" required>
      <el-input :id="id" v-model="model.address" />
    </FormField>
    <p v-else>消息将发送到机器人所在的群。</p>
    <FormField v-if="isText(channel.kind)" v-slot="{ id }" field="kind" label="消息类别"
      hint="测试短信与正式短信相同，附带此类消息最近一条的编号（如无则使用示例），请发送给本人。建议对所用类别各测试一次。">
      <el-select :id="id" v-model="model.kind"><el-option v-for="one in templates.data.value" :key="one.kind" :value="one.kind" :label="one.name" /></el-select>
    </FormField>
    <FormField v-else-if="customTemplates.length" v-slot="{ id }" field="kind" label="所用模板" hint="如机器人要求关键词，请用修改后的模板各测试一次。">
      <el-select :id="id" v-model="model.kind">
        <el-option value="" label="通用模板" /><el-option v-for="one in customTemplates" :key="one.kind" :value="one.kind" :label="one.name" />
      </el-select>
    </FormField>
  </ActionDialog>
</template>
