<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/api/client'
import { Problem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import { repeatsNewPassword } from '@/features/platform/session/passwordFaults'
import { Hindrance, useBusy } from '../ui/feedback'
import { changePassword, signIn } from './vault'

const [name, password, code] = [ref(''), ref(''), ref('')]
const { busy, run } = useBusy()
/** The hint beside the one-time code field. The field appears once the server asks for a code, or when a code might open a locked account. */
const codeHint = ref('')
const [isPasswordDue, newPassword, repeatedPassword] = [ref(false), ref(''), ref('')]
const asksTwice = ref(true)

/** Only a demo city lists its accounts. */
const demo = ref<Schemas['DemoAccountsView']>()
void get('/api/demo/accounts').then(accounts => { demo.value = accounts.find(one => one.name === 'zhifa1') }, () => {})

async function enterDemo() {
  if (!demo.value) return
  name.value = demo.value.name
  password.value = demo.value.password
  await submitSignIn()
}

async function submitPassword() {
  if (asksTwice.value && newPassword.value !== repeatedPassword.value) throw new Hindrance('两次输入的新密码不一致，请重新输入。')
  await changePassword(password.value, newPassword.value).catch((thrown: unknown) => {
    const fault = thrown instanceof Problem && Object.values(thrown.errors).flat()[0]
    throw fault ? new Hindrance(fault) : thrown
  })
}

async function submitSignIn() {
  try {
    isPasswordDue.value = !await signIn(name.value, password.value, code.value)
    if (isPasswordDue.value) asksTwice.value = repeatsNewPassword(await get('/api/session'))
  } catch (thrown) {
    code.value = ''
    if (thrown instanceof Problem && thrown.code === 'code-wanted') { codeHint.value = thrown.title; return }
    if (thrown instanceof Problem && thrown.code === 'sign-in-failed') codeHint.value ||= '未设置动态码时无需填写。'
    throw thrown
  }
}
</script>

<template>
  <form v-if="isPasswordDue" class="card" @submit.prevent="run(submitPassword)">
    <p>首次登录或密码到期，请设置新的登录密码。电脑端登录使用同一密码。</p>
    <label class="field">新密码<input v-model="newPassword" type="password" autocomplete="new-password" required></label>
    <label v-if="asksTwice" class="field">再次输入新密码<input v-model="repeatedPassword" type="password" autocomplete="new-password" required></label>
    <button class="button filled" :disabled="busy">修改并登录</button>
    <button type="button" class="plain" @click="isPasswordDue = false">回到登录</button>
  </form>
  <form v-else class="card" @submit.prevent="run(submitSignIn)">
    <label class="field">账号<input v-model="name" autocomplete="username" autocapitalize="none" required></label>
    <label class="field">密码<input v-model="password" type="password" autocomplete="current-password" required></label>
    <template v-if="codeHint">
      <label class="field">动态码或恢复码<input v-model="code" autocomplete="one-time-code" autocapitalize="characters" maxlength="40"></label>
      <p class="hint" role="status">{{ codeHint }}</p>
    </template>
    <button class="button filled" :disabled="busy">{{ busy ? '正在登录…' : '登录' }}</button>
    <button v-if="demo" type="button" class="button" :disabled="busy" @click="run(enterDemo)">演示：以执法人员{{ demo.person }}的身份进入</button>
  </form>
</template>
