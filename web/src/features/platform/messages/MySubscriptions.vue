<script setup lang="ts">
import { get } from '@/api/client'
import PageTitle from '@/frame/PageTitle.vue'
import { useSession } from '@/frame/session'
import RequestButton from '@/ui/RequestButton.vue'
import { useLoad } from '@/ui/useLoad'
import SubscriptionTable from './SubscriptionTable.vue'

const session = useSession()
const choices = useLoad(() => get('/api/messages/subscriptions'))
const weCom = useLoad(() => get('/api/session/wecom'))
</script>

<template>
  <div class="mine in-column">
    <header class="card"><PageTitle /><p class="hint">按当前岗位订阅：仅提醒岗位管辖范围内的事项。新的待办、签批和办理结果每 10 分钟合并提醒一次。消息不含案情，内容请登录平台查看。</p></header>
    <section v-if="weCom.data.value && (session.plants.length || weCom.data.value.account)" class="card wecom" aria-label="企业微信账号">
      <div>
        <h2>企业微信账号 {{ weCom.data.value.account ?? '未填写' }}</h2>
        <p class="hint">企业人员填写后，本企业的督办、提醒和答复直接发到本人的企业微信，无需订阅。</p>
      </div>
      <RequestButton path="/api/session/wecom" word="填写" title="企业微信账号" size="small" :initial="() => ({ account: weCom.data.value?.account ?? '' })"
        @done="weCom.reload()" />
    </section>
    <section class="card"><SubscriptionTable :load="choices" /></section>
  </div>
</template>

<style scoped>
.wecom { display: flex; justify-content: space-between; align-items: center; gap: var(--gap-4); }
</style>
