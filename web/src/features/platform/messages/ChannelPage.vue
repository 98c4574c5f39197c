<script setup lang="ts">
import { computed, ref } from 'vue'
import { call, get } from '@/api/client'
import { useMenuChoices } from '@/frame/menuChoices'
import PageTitle from '@/frame/PageTitle.vue'
import DateTimeText from '@/ui/DateTimeText.vue'
import FormDrawer from '@/ui/FormDrawer.vue'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import StateTag from '@/ui/StateTag.vue'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import ChannelEdit from './ChannelEdit.vue'
import ChannelTest from './ChannelTest.vue'
import SubscriptionTable from './SubscriptionTable.vue'
import TemplateTable from './TemplateTable.vue'
import type { Channel } from './message'

const channels = useLoad(() => get('/api/messages/channels'))
const choices = useLoad(() => get('/api/messages/subscriptions'))
useLive('messages', () => void channels.reload())
const editedChannel = ref<Channel | 'new'>()
const testedChannel = ref<Channel>()
const isEditOpen = computed({ get: () => editedChannel.value !== undefined, set: on => { if (!on) editedChannel.value = undefined } })

function onSaved() {
  editedChannel.value = undefined
  void channels.reload()
  void choices.reload()
}
async function resend(one: Channel) {
  await perform(() => call('POST', `/api/messages/channels/${one.id}/resend`), '最近一天失败的消息已排入待发')
  await channels.reload()
}
const quietText = (one: Channel) => (one.quietFrom ? `${one.quietFrom} 至 ${one.quietTo}` : '不设置')
const targetText = (one: Channel) => (one.kind === 'email' ? `${one.settings.host}:${one.settings.port}` : one.settings.url || one.kindWord)
function stateText(all: readonly Channel[]) {
  const totalOf = (key: 'waiting' | 'dead') => all.reduce((sum, one) => sum + one[key], 0)
  const [enabled, waiting, failed] = [all.filter(one => one.enabled).length, totalOf('waiting'), totalOf('dead')]
  return `已启用 ${enabled} 个通道，${waiting ? `${waiting} 条消息待发` : '无待发消息'}，${failed ? `${failed} 条发送失败` : '无发送失败'}。`
}
const menu = useMenuChoices()
</script>

<template>
  <LoadState :load="channels">
    <template #default="{ data }">
      <div class="in-column">
        <header class="card head page-head">
          <div>
            <PageTitle />
            <p v-if="data.length" class="says">{{ stateText(data) }}</p>
            <p class="hint">站内待办之外的提醒由消息通道发送。外发消息仅包含类别、级别、编号和“请登录平台”，不含企业名称、数值和案情。</p>
          </div>
          <el-button v-if="menu.whole" type="primary" @click="editedChannel = 'new'">新增通道</el-button>
        </header>
        <section class="card">
          <EmptyState v-if="data.length === 0" kind="empty" title="暂无消息通道" detail="新增一个邮件、短信网关或群机器人通道，点击“测试”确认能收到，再启用。" />
          <table v-else class="rows ruled">
            <thead>
              <tr>
                <th scope="col">名称</th>
                <th scope="col">类别</th>
                <th scope="col">状态</th>
                <th scope="col">服务地址</th>
                <th scope="col">密钥</th>
                <th scope="col">静默时段</th>
                <th scope="col" class="figure">待发</th>
                <th scope="col" class="figure">失败</th>
                <th scope="col">修改</th>
                <th scope="col">操作</th>
              </tr>
            </thead>
            <tbody>
              <tr v-for="one in data" :key="one.id">
                <td>
                  {{ plainText(one.name) }}
                  <p v-if="one.missing" class="missing">{{ one.missing }}</p><p v-if="one.warning" class="missing">{{ one.warning }}</p>
                  <p v-if="one.tooLong" class="missing">{{ one.tooLong }}</p>
                </td><td>{{ one.kindWord }}</td>
                <td><StateTag :word="one.enabled ? '启用' : '停用'" :tone="one.enabled ? 'good' : 'paused'" /></td>
                <td class="target">
                  {{ plainText(targetText(one)) }}
                  <span v-if="one.certificateUntil && !one.warning" class="hint">证书到 {{ one.certificateUntil.slice(0, 10) }}</span>
                </td>
                <td>{{ one.hasToken ? '已封存' : '未填' }}{{ one.hasSigningKey ? '，已加签' : '' }}</td><td>{{ quietText(one) }}</td>
                <td class="figure"><RouterLink :to="`/messages/records?channelId=${one.id}`">{{ one.waiting }}</RouterLink></td>
                <td class="figure"><RouterLink :to="`/messages/records?channelId=${one.id}&state=dead`">{{ one.dead }}</RouterLink>
                  <button v-if="one.dead" type="button" class="as-link" @click="resend(one)">重发</button>
                  <RouterLink v-if="one.undelivered" :to="`/messages/records?channelId=${one.id}&state=undelivered`">未送达 {{ one.undelivered }}</RouterLink></td>
                <td>{{ plainText(one.changedBy) }} <DateTimeText :value="one.changedAt" /></td>
                <td v-if="menu.whole" class="acts unbroken">
                  <el-button size="small" @click="editedChannel = one">修改</el-button><el-button size="small" @click="testedChannel = one">测试</el-button>
                </td>
                <td v-else class="hint">由上级设置</td>
              </tr>
            </tbody>
          </table>
        </section>
        <section class="card"><SubscriptionTable :load="choices" administrator /></section>
        <section class="card"><TemplateTable /></section>
      </div>
      <FormDrawer v-slot="{ close }" v-model="isEditOpen" :title="editedChannel === 'new' ? '新增消息通道' : '修改消息通道'">
        <ChannelEdit :channel="editedChannel === 'new' ? undefined : editedChannel" @saved="onSaved" @cancel="close" />
      </FormDrawer>
      <ChannelTest v-if="testedChannel" :channel="testedChannel" @done="testedChannel = undefined" />
    </template>
  </LoadState>
</template>

<style scoped>
.says { margin: var(--gap-2) 0; font-size: 16px; font-weight: 600; }
.rows th { white-space: nowrap; }
.rows .figure { text-align: right; } .missing { max-width: 320px; margin: 2px 0 0; color: var(--overdue-text); font-size: 13px; }
.target { max-width: 260px; overflow-wrap: anywhere; font-size: 13px; }
</style>
