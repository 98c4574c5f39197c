<script setup lang="ts">
import { shallowRef } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useMenuChoices } from '@/frame/menuChoices'
import { roleWords } from '@/frame/roles'
import RequestButton from '@/ui/RequestButton.vue'
import LoadState from '@/ui/LoadState.vue'
import { perform, confirmAction } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText } from '@/ui/format'
import PasswordSlips from './PasswordSlips.vue'

/** 管理员兼任: the head allows administrators to hold other posts, approves each such post, and restores access for an administrator who cannot sign in. */
const choices = useMenuChoices()
const load = useLoad(() => get('/api/small-office'))
useLive('people', () => void load.reload())
const slips = shallowRef<Schemas['PasswordSlip'][]>([])
const onRestored = (slip: unknown) => { slips.value = [slip as Schemas['PasswordSlip']] }

async function approve(id: string) {
  await perform(() => call('POST', `/api/small-office/posts/${id}/approve`), '已批准，岗位生效')
  await load.reload()
}

async function refuse(id: string) {
  await perform(() => call('POST', `/api/small-office/posts/${id}/refuse`), '未批准')
  await load.reload()
}

async function setSmallOffice(small: boolean) {
  const text = small ? '管理员可申请其他岗位，每个岗位经您批准后生效。这不符合等级保护三级的三员分立。' : '此后管理员不能再兼任其他岗位。'
  if (!await confirmAction(text, small ? '允许兼任' : '不再允许')) return
  await perform(() => call('PUT', '/api/small-office', { small }), '已登记')
  await Promise.all([load.reload(), choices.load()])
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="small-office">
        <h1>{{ data.waiting.length ? `${data.waiting.length} 个岗位待您批准` : data.small ? '本局允许管理员兼任' : '本局三员分立，管理员不兼任' }}</h1>
        <section v-for="one in data.waiting" :key="one.id" class="card line in-row">
          <div>
            <h2>{{ plainText(one.name) }}（{{ plainText(one.userName) }}）担任{{ roleWords[one.role] }}</h2>
            <p>{{ plainText(one.why) }}</p>
            <p class="hint">{{ plainText(one.organisation) }} · 管辖{{ plainText(one.divisionName) }}{{ one.until ? ` · 至 ${dayText(one.until)}` : '' }}</p>
          </div>
          <el-button type="primary" @click="approve(one.id)">批准</el-button>
          <el-button @click="refuse(one.id)">不批准</el-button>
        </section>
        <section v-if="data.small" class="card">
          <h2>现任管理员 <RouterLink to="/small-office/acts">查看管理员的操作 ›</RouterLink></h2>
          <div v-for="one in data.administrators" :key="one.accountId" class="line in-row">
            <div><b>{{ plainText(one.name) }}</b>（{{ plainText(one.userName) }}）<span class="hint">{{ one.posts.map(plainText).join('、') }}</span></div>
            <RequestButton :path="`/api/small-office/administrators/${one.accountId}/restore`" word="重设密码和动态码" size="small"
              next="用于忘记密码或手机遗失。原密码、动态码和全部会话作废，随后打印新的密码条。" @done="onRestored" />
          </div>
        </section>
        <section class="card line in-row">
          <div>
            <h2>人员不足时的安排</h2>
            <p>允许兼任后，一人可同时担任系统、安全、审计管理员，也可办案；每个兼任的岗位均须经局领导批准。局领导本人不得担任管理员。</p>
          </div>
          <el-button @click="setSmallOffice(!data.small)">{{ data.small ? '不再允许兼任' : '允许兼任' }}</el-button>
        </section>
        <PasswordSlips v-model="slips" />
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
.small-office { display: grid; grid-template-columns: minmax(0, 1fr); gap: var(--gap-3); max-width: 960px; }
h2 { margin-bottom: var(--gap-1); } h2 a { float: right; font-size: 13px; font-weight: 400; }
.line > div { flex: 1 1 260px; }
</style>
