<script setup lang="ts">
import { computed, onMounted, ref } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { call } from '@/api/client'
import { asProblem } from '@/api/problem'
import { useSession } from '@/frame/session'
import FormField from '@/ui/FormField.vue'
import FormPage from '@/ui/FormPage.vue'
import { perform, showSuccess } from '@/ui/feedback'
import { newPasswordFaults, repeatsNewPassword } from './passwordFaults'

const session = useSession()
const route = useRoute()
const router = useRouter()
const model = ref({ current: '', password: '', again: '' })

const isChangeDue = computed(() => session.session?.passwordDue ?? false)
const slipLapsed = ref(false)
// True if the user has just signed in with the slip's password, so it need not be typed again.
const skipsCurrent = computed(() => Boolean(session.session?.cameWithSlip) && !slipLapsed.value)
const asksTwice = computed(() => !session.session || slipLapsed.value || repeatsNewPassword(session.session))

async function save() {
  try { await call('POST', '/api/session/password', { current: model.value.current, password: model.value.password }) }
  catch (thrown) {
    if (asProblem(thrown).code === 'password-current') slipLapsed.value = true
    throw thrown
  }
}
const check = (now: typeof model.value) => ({
  current: now.current || skipsCurrent.value ? undefined : ['请填写原密码'],
  password: newPasswordFaults(now.password) ?? (now.password === now.current ? ['新密码不能与原密码相同'] : undefined),
  again: now.again === now.password || !asksTwice.value ? undefined : ['两次填写的密码不一致'],
})
const returnPath = () => (typeof route.query.then === 'string' && /^\/(?!\/)/.test(route.query.then) ? route.query.then : '/')

onMounted(async () => { if (!await session.find()) await router.replace({ path: '/sign-in', query: { then: '/password' } }) })

async function onSaved() {
  await session.refresh()
  showSuccess('密码已修改，其他登录和个人令牌已结束')
  await router.push(returnPath())
}

async function cancel() {
  if (isChangeDue.value) await perform(() => session.signOut())
  await router.push(isChangeDue.value || !session.session ? '/sign-in' : returnPath())
}
</script>

<template>
  <main class="password card">
    <!-- No draft: a password must not stay on this machine. -->
    <FormPage v-model="model" name="" title="修改密码" :save="save" :check="check" verb="修改" next="修改后，本账号的其他登录和个人令牌立即失效。" @saved="onSaved" @cancel="cancel">
      <p v-if="isChangeDue" class="due" role="status">首次登录、密码被重设或到期后，须先修改密码才能继续使用。</p>
      <p class="hint">账号：{{ session.name }}</p>
      <FormField v-if="!skipsCurrent" v-slot="{ id }" field="current" label="原密码" required>
        <el-input :id="id" v-model="model.current" type="password" show-password autocomplete="current-password" />
      </FormField>
      <FormField v-slot="{ id }" field="password" label="新密码" required :hint="`${session.session?.passwordRule ?? ''}不能含登录名、姓名、单位名称，不能与最近使用过的密码相同。`">
        <el-input :id="id" v-model="model.password" type="password" show-password autocomplete="new-password" />
      </FormField>
      <FormField v-if="asksTwice" v-slot="{ id }" field="again" label="再次输入新密码" required>
        <el-input :id="id" v-model="model.again" type="password" show-password autocomplete="new-password" />
      </FormField>
    </FormPage>
  </main>
</template>

<style scoped>
.password { width: 560px; max-width: calc(100% - 24px); margin: 8vh auto; padding: var(--gap-6); }
.due { padding: var(--gap-2) var(--gap-3); background: #fdf6e3; border: 1px solid #ecd9a0; border-radius: var(--radius); }
</style>
