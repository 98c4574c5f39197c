<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { call, get } from '@/api/client'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import FormField from '@/ui/FormField.vue'
import FormPage from '@/ui/FormPage.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { copyText } from '@/ui/copyText'
import { perform, confirmAction } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { dayText } from '@/ui/format'

const session = useSession()
const route = useRoute()
const router = useRouter()
const model = ref({ code: '' })
const recoveryCodes = shallowRef<readonly string[]>()
const isFactorDue = computed(() => session.session?.factorDue ?? false)

const load = useLoad(async () => {
  await session.refresh()
  if (!session.session) await router.replace({ path: '/sign-in', query: { then: '/factor' } })
  const factor = await get('/api/session/factor')
  return { ...factor, offer: factor.since ? undefined : await get('/api/session/factor/offer') }
})

async function setUp(ticket: string) {
  recoveryCodes.value = (await call('POST', '/api/session/factor', { ticket, code: model.value.code })).codes
  await session.refresh()
}

async function renewCodes() {
  if (!await confirmAction('原恢复码全部作废。', '重新生成')) return
  recoveryCodes.value = (await perform(() => call('POST', '/api/session/factor/recovery-codes')))?.codes
}

async function remove(isRequired: boolean) {
  if (!await confirmAction(`解除后，手机上的动态码和全部恢复码作废${isRequired ? '；按登录策略，须立即重新设置' : ''}。`, '解除')) return
  await perform(() => call('DELETE', '/api/session/factor'))
  await load.reload()
}

async function leave() {
  // The recovery codes are shown before the session is read again. Until then the factor still seems to be due.
  if (isFactorDue.value && recoveryCodes.value) await session.refresh()
  if (!isFactorDue.value) return router.push(typeof route.query.then === 'string' && /^\/(?!\/)/.test(route.query.then) ? route.query.then : '/')
  await perform(() => session.signOut())
  return router.push('/sign-in')
}

const copy = () => copyText(recoveryCodes.value!.join('\n'))
const print = () => window.print()
</script>

<template>
  <main class="factor card">
    <template v-if="recoveryCodes">
      <h1>请保存恢复码</h1>
      <p>{{ session.name }}：手机不在身边时，可用恢复码代替动态码登录，每个仅可使用一次。恢复码仅显示一次，请与手机分开存放。</p>
      <ul class="codes"><li v-for="code in recoveryCodes" :key="code">{{ code }}</li></ul>
      <p class="no-print"><el-button @click="copy">复制</el-button><el-button @click="print">打印</el-button></p>
      <p class="no-print"><el-button type="primary" @click="leave">我已保存</el-button></p>
    </template>
    <LoadState v-else :load="load">
      <template #default="{ data }">
        <!-- No draft: a code must not stay on this machine. -->
        <FormPage v-if="data.offer" v-model="model" name="" title="设置动态码" verb="启用" next="启用后，本账号在其他浏览器的登录结束。"
          :save="() => setUp(data.offer!.ticket)" :check="now => ({ code: now.code.trim() ? undefined : ['请填写验证器上的六位数字'] })" @cancel="leave">
          <p v-if="isFactorDue" class="due" role="status">按登录策略，您须先设置动态码才能继续使用。</p>
          <p>此后登录时，除密码外还须输入手机上每 30 秒更新的六位数字。即使密码泄露，他人也无法登录您的账号。</p>
          <div class="scan">
            <img :src="data.offer.picture" alt="供验证器扫描的二维码" width="196" height="196">
            <ol>
              <li>在手机上打开验证器（能扫码生成动态码的应用，无需联网）。</li>
              <li>扫描该二维码。如无法扫描，请输入密钥，算法选择 {{ words.CodeHash[data.offer.hash].word }}：<code>{{ data.offer.secret.replace(/.{4}(?!$)/g, '$& ') }}</code></li>
              <li>请在下方填写验证器显示的数字。刷新本页后二维码将变化，须重新扫描。</li>
            </ol>
          </div>
          <FormField v-slot="{ id }" field="code" label="动态码" required>
            <el-input :id="id" v-model="model.code" inputmode="numeric" autocomplete="one-time-code" maxlength="7" placeholder="六位数字" />
          </FormField>
        </FormPage>
        <div v-else class="set">
          <h1>动态码 <StateTag word="已启用" tone="good" /></h1>
          <p>{{ dayText(data.since!) }} 设置。恢复码剩余 <b>{{ data.recoveryCodes }}</b> 个{{ data.recoveryCodes < 3 ? '，请重新生成' : '' }}。</p>
          <p class="hint">如更换手机，请先解除再设置。如手机和恢复码均遗失，请联系安全管理员重置。</p>
          <p>
            <el-button type="primary" @click="leave">返回</el-button>
            <el-button @click="renewCodes">重新生成恢复码</el-button>
            <el-button type="danger" plain @click="remove(data.wanted)">解除</el-button>
          </p>
        </div>
      </template>
    </LoadState>
  </main>
</template>

<style scoped>
.factor { width: 620px; max-width: calc(100% - 24px); margin: 8vh auto; padding: var(--gap-6); }
.factor, .set { display: flex; flex-direction: column; gap: var(--gap-3); }
.due { padding: var(--gap-2) var(--gap-3); background: #fdf6e3; border: 1px solid #ecd9a0; border-radius: var(--radius); }
.scan { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-4); }
.scan img { border: 1px solid var(--line); }
ol { flex: 1 1 240px; margin: 0; padding-left: 1.4em; } ol li + li { margin-top: var(--gap-2); }
code { display: block; margin-top: var(--gap-1); font: 13px var(--mono); }
.codes {
  display: grid; grid-template-columns: repeat(auto-fit, minmax(200px, 1fr)); gap: var(--gap-2); margin: 0; padding: var(--gap-4);
  list-style: none; font: 15px var(--mono); background: var(--page); border-radius: var(--radius);
}
</style>
