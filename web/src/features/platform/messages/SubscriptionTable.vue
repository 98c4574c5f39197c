<script setup lang="ts">
import { ref } from 'vue'
import { call } from '@/api/client'
import { useDivisions } from '@/frame/divisions'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import StateTag from '@/ui/StateTag.vue'
import { perform, confirmAction } from '@/ui/feedback'
import type { Load } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import SubscribeForm from './SubscribeForm.vue'
import { kindsText, levelWords, type Choices, type Subscription } from './message'

/** Table of subscriptions. A person sees those of their own post; an administrator sees all, including those of work groups. */
const props = defineProps<{ load: Load<Choices>, administrator?: boolean }>()
const divisions = useDivisions()
const isFormOpen = ref(false)

async function remove(one: Subscription) {
  if (!await confirmAction(`取消“${one.contact}”经“${one.channelName}”的订阅？`, '取消订阅')) return
  await perform(() => call('DELETE', `/api/messages/subscriptions/${one.id}`), '已取消订阅')
  await props.load.reload()
}
const areaText = (one: Subscription) => divisions.nameOf(one.area.padEnd(6, '0')) ?? (one.area === '' ? '全部' : '本岗位管辖区')
</script>

<template>
  <div class="line">
    <h2>{{ administrator ? '订阅' : '我的订阅' }}</h2>
    <el-button :type="administrator ? 'default' : 'primary'" @click="isFormOpen = true">{{ administrator ? '为工作群订阅' : '新增订阅' }}</el-button>
  </div>
  <LoadState :load="load" :rows="2">
    <template #default="{ data }">
      <EmptyState v-if="data.subscriptions.length === 0" kind="empty" title="暂无订阅"
        :detail="administrator ? '个人在“消息订阅”中自行订阅；工作群的机器人在此订阅。' : '选择邮件或短信通道并填写地址，即可收到新的待办、签批和办理结果的提醒。'" />
      <table v-else class="rows ruled">
        <thead>
          <tr>
            <th scope="col">收件人</th>
            <th scope="col">层级</th>
            <th scope="col">区域</th>
            <th scope="col">通道</th>
            <th scope="col">地址</th>
            <th scope="col">类别</th>
            <th scope="col">级别</th>
            <th scope="col">操作</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="one in data.subscriptions" :key="one.id">
            <td>{{ plainText(one.contact) }}</td><td>{{ one.levelWord }}</td><td>{{ areaText(one) }}</td>
            <td>{{ plainText(one.channelName) }} <StateTag v-if="!one.channelEnabled" word="停用" tone="paused" /></td>
            <td>{{ plainText(one.address) || '整个群' }}</td><td>{{ kindsText(one, data) }}</td><td>{{ levelWords[one.leastLevel] ?? '全部级别' }}</td>
            <td><el-button size="small" @click="remove(one)">取消订阅</el-button></td>
          </tr>
        </tbody>
      </table>
      <SubscribeForm v-model:open="isFormOpen" :choices="data" :group="administrator" @done="load.reload()" />
    </template>
  </LoadState>
</template>

<style scoped>
.line { display: flex; flex-wrap: wrap; justify-content: space-between; align-items: center; margin-bottom: var(--gap-3); }
.rows th { white-space: nowrap; }
</style>
