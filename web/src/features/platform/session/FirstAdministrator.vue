<script setup lang="ts">
import { ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { call } from '@/api/client'
import { useSession } from '@/frame/session'
import FormField from '@/ui/FormField.vue'
import FormPage from '@/ui/FormPage.vue'
import { newPasswordFaults } from './passwordFaults'

const route = useRoute()
const router = useRouter()
const session = useSession()
const model = ref({ name: '', userName: '', password: '', again: '', staffing: '', noLoggers: false })

// The account is named after its holder until he types another name for it.
const toUserName = (name: string) => name.replace(/\s/g, '')
watch(() => model.value.name, (name, before) => { if (model.value.userName === toUserName(before)) model.value.userName = toUserName(name) })

async function save() {
  const { name, userName, password, staffing, noLoggers } = model.value
  const code = String(route.query.code ?? '')
  await call('POST', '/api/setup', { code, name, userName, password, smallOffice: staffing === 'small', noLoggers })
  // The account now exists. If this automatic sign-in fails, the next page asks the user to sign in.
  await call('POST', '/api/session', { name: userName.trim(), password, code: null }).then(session.refresh, () => {})
}
const check = (now: typeof model.value) => ({
  staffing: now.staffing ? undefined : ['请选择一种'],
  name: now.name.trim() ? undefined : ['请填写姓名'],
  userName: now.userName.trim() ? undefined : ['请填写账号'],
  password: newPasswordFaults(now.password, 12),
  again: now.again === now.password ? undefined : ['两次填写的密码不一致'],
})
</script>

<template>
  <main class="setup card">
    <!-- No draft: a password must not stay on this machine. -->
    <FormPage v-model="model" name="" title="创建首个管理员" :save="save" :check="check" verb="创建" next="此链接仅可使用一次；下一步用手机上的验证器设置动态码。"
      @saved="router.push('/')" @cancel="router.push('/sign-in')">
      <FormField field="staffing" label="管理员人选" required hint="局领导负责批准和监督管理员的操作，不得兼任管理员。此后局领导可更改该安排。">
        <el-radio-group v-model="model.staffing" aria-label="管理员人选" class="ways">
          <el-radio value="small">
            <b>人少，由我兼任</b>
            <small>由本人兼任系统、安全、审计管理员，也可办案。为本人增加岗位须经局领导批准，局领导可查看每项管理操作。不符合等级保护三级的三员分立要求。</small>
          </el-radio>
          <el-radio value="apart">
            <b>三员分立，各有专人</b>
            <small>本人仅担任安全管理员，不能办案。另需系统管理员、审计管理员各一人，均不能办案。</small>
          </el-radio>
        </el-radio-group>
      </FormField>
      <FormField field="noLoggers" label="在线监控" hint="勾选后不显示相关的规则、菜单和手册；登记第一台监测设备时自动恢复。">
        <el-checkbox v-model="model.noLoggers">本局不接收自动监测数据（无设备，或直传上级平台）</el-checkbox>
      </FormField>
      <FormField v-slot="{ id }" field="name" label="姓名" required hint="请填写真实姓名，与人员名单一致。">
        <el-input :id="id" v-model="model.name" autocomplete="name" />
      </FormField>
      <FormField v-slot="{ id }" field="userName" label="账号" required hint="登录时填写。默认与姓名相同，可改用字母。">
        <el-input :id="id" v-model="model.userName" autocomplete="username" />
      </FormField>
      <FormField v-slot="{ id }" field="password" label="密码" required hint="至少 12 个字符，含大写、小写、数字、符号中的三种；或 16 个以上任意字符。">
        <el-input :id="id" v-model="model.password" type="password" show-password autocomplete="new-password" />
      </FormField>
      <FormField v-slot="{ id }" field="again" label="再次输入密码" required>
        <el-input :id="id" v-model="model.again" type="password" show-password autocomplete="new-password" />
      </FormField>
    </FormPage>
  </main>
</template>

<style scoped>
.setup { width: 640px; max-width: calc(100% - 24px); margin: 3vh auto; padding: var(--gap-6); }
.ways { display: block; }
.ways .el-radio, .el-checkbox { display: flex; align-items: baseline; height: auto; margin: 0 0 var(--gap-1); white-space: normal; }
b, small { display: block; line-height: 1.5; } small { color: var(--ink-2); font-size: 13px; font-weight: 400; }
</style>
