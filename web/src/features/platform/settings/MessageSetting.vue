<script setup lang="ts">
import { call, get } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import SettingRow from './SettingRow.vue'
import { useSetting } from './useSetting'

const { load, open, form, edit } = useSetting('messages', () => get('/api/settings/messages'), view => ({ notUsed: view.notUsed }))
useLive('messages', () => void load.reload())
const save = () => call('PUT', '/api/settings/messages', form.value!)
</script>

<template>
  <SettingRow v-slot="{ view }" name="messages" title="消息通道" purpose="将超标和逾期的提醒发送到手机或邮箱。" verb="设置消息通道" :load="load" @edit="edit">
    <p v-if="view.channels"><StateTag word="已设置" tone="good" /> <RouterLink to="/messages/channels">{{ view.channels }} 个通道在用</RouterLink></p>
    <p v-else><StateTag :word="view.notUsed ? '暂不使用' : '未设置'" :tone="view.notUsed ? 'plain' : 'near'" /> 提醒仅显示在系统的待办中。</p>
  </SettingRow>
  <ActionDialog v-if="form" v-model="form" v-model:open="open" title="消息通道" verb="保存" :save="save" @done="load.reload">
    <p>邮件、短信和工作群的通道，<RouterLink to="/messages/channels" @click="open = false">到“消息通道”页面添加</RouterLink>。</p>
    <el-checkbox v-model="form.notUsed">本单位暂不使用消息通道，开通向导不再提示</el-checkbox>
  </ActionDialog>
</template>
