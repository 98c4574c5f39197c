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
  if (!answer.sent) throw new Problem(502, 'message-test', `对方没有确认收下：${answer.fault ?? '原因不明'}`, `发的是“${answer.text.replace(/\n/g, '，')}”。`)
  showSuccess('对方已收下测试消息，请到收件人处确认')
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" :title="`测试“${channel.name}”`" verb="发送测试消息" next="立即发送一条，不受静默时段和停用影响。" :save="save" @done="emit('done')"
    @update:open="on => { if (!on) emit('done') }">
    <FormField v-if="!isRobot(channel.kind)" v-slot="{ id }" field="address" :label="addressWords(channel.kind)" required>
      <el-input :id="id" v-model="model.address" />
    </FormField>
    <p v-else>消息发到机器人所在的群。</p>
    <FormField v-if="isText(channel.kind)" v-slot="{ id }" field="kind" label="消息类别"
      hint="短信和真的一样，带这类消息最近一条的编号（还没有的用示例），请发给自己。要用的类别最好各试一次。">
      <el-select :id="id" v-model="model.kind"><el-option v-for="one in templates.data.value" :key="one.kind" :value="one.kind" :label="one.name" /></el-select>
    </FormField>
    <FormField v-else-if="customTemplates.length" v-slot="{ id }" field="kind" label="所用模板" hint="机器人要求关键词的，请用改过的模板各试一次。">
      <el-select :id="id" v-model="model.kind">
        <el-option value="" label="通用模板" /><el-option v-for="one in customTemplates" :key="one.kind" :value="one.kind" :label="one.name" />
      </el-select>
    </FormField>
  </ActionDialog>
</template>
