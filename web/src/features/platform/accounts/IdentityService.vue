<script setup lang="ts">
import { ref } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { useMenuChoices } from '@/frame/menuChoices'
import PageTitle from '@/frame/PageTitle.vue'
import LoadState from '@/ui/LoadState.vue'
import { perform, confirmAction } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText, shortText } from '@/ui/format'
import IdentityServiceForm from './IdentityServiceForm.vue'

const load = useLoad(() => get('/api/identity-service'))
const menu = useMenuChoices()
const isFormOpen = ref(false)
const { origin } = location

const saveService = (service: Schemas['IdentityProvider'] | null, successText: string) => perform(async () => {
  await call('PUT', '/api/identity-service', { version: load.data.value!.state.version, service, rebind: !service })
  await load.reload()
}, successText)

async function setEnabled(enabled: boolean) {
  const { service, trial } = load.data.value!
  if (enabled && !trial?.subject && !await confirmAction('试登录未成功。启用后，所有用户的登录页均会显示该按钮。', '仍然启用')) return
  await saveService({ ...service!, enabled }, enabled ? '已启用' : '已停用')
}

async function remove() {
  if (await confirmAction('地址和密钥将被清除，所有用户改用账号和密码登录。', '清除')) await saveService(null, '已清除')
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="card identity">
        <header>
          <PageTitle />
          <StateTag :word="data.service?.enabled ? '已启用' : data.service ? '未启用' : '未接入'" :tone="data.service?.enabled ? 'good' : 'plain'" />
        </header>
        <p class="hint">用户可使用省、市政务账号登录。认证服务仅验证身份，账号和岗位仍在本系统管理；账号和密码始终可用。</p>
        <p v-if="data.state.fixedBy"><StateTag word="已固定" tone="blue" /> 由机房人员在服务器上指定（{{ data.state.fixedBy }}），不能在此修改。</p>
        <p v-else-if="!menu.whole" class="hint">由上级的安全管理员设置。</p>
        <section>
          <h2>1 申请接入</h2>
          <p>将回调地址交给认证服务的提供方，向对方索取接入说明：<br><code>{{ data.service?.site || origin }}/api/session/outside/back</code></p>
        </section>
        <section>
          <h2>2 填写设置</h2>
          <div v-if="data.service">
            <p>{{ plainText(data.service.name) }}，{{ words.IdentityProtocol[data.service.protocol].word }}，<code>{{ data.service.address }}</code></p>
            <p v-if="data.state.unreadable"><StateTag word="需重新设置" tone="bad" /> 保存的密钥无法解密，请重新填写。</p>
            <p v-else-if="data.state.changedAt" class="hint">{{ plainText(data.state.changedBy ?? '') }} {{ shortText(data.state.changedAt) }} 设置</p>
          </div>
          <p v-else>请按接入说明填写。保存后暂不显示在登录页。</p>
          <div v-if="menu.whole && !data.state.fixedBy">
            <el-button :type="data.service ? 'default' : 'primary'" @click="isFormOpen = true">{{ data.service ? '修改' : '填写' }}</el-button>
            <el-button v-if="data.service" @click="remove">清除</el-button>
          </div>
        </section>
        <section>
          <h2>3 试登录</h2>
          <p v-if="data.trial?.fault" role="status"><StateTag word="未通过" tone="bad" /> {{ plainText(data.trial.fault) }}</p>
          <p v-else-if="data.trial" role="status">
            <StateTag word="通过" tone="good" /> 已识别“{{ plainText(data.trial.name ?? '') }}”，标识为 <code>{{ data.trial.subject }}</code>。请确认该标识只属于您一人。
          </p>
          <p v-else>请使用本人的政务账号试登录，结果在此显示。不会绑定，也不会退出本系统。</p>
          <p v-if="data.service?.site && data.service.site !== origin" class="hint">请从 <code>{{ data.service.site }}</code> 登录后再试。</p>
          <div v-else-if="data.service">
            <el-button tag="a" href="/api/identity-service/trial" :type="data.service.enabled || data.trial ? 'default' : 'primary'">试登录</el-button>
          </div>
        </section>
        <section>
          <h2>4 启用</h2>
          <p>启用后，登录页将增加一个按钮。用户首次使用时，再输入一次本系统的账号和密码即完成绑定。<template v-if="data.service">已绑定 {{ data.bound }} 个账号。</template></p>
          <div v-if="data.service && menu.whole && !data.state.fixedBy">
            <el-button v-if="data.service.enabled" @click="setEnabled(false)">停用</el-button>
            <el-button v-else :type="data.trial?.subject ? 'primary' : 'default'" @click="setEnabled(true)">启用</el-button>
          </div>
        </section>
        <IdentityServiceForm v-if="isFormOpen" v-model:open="isFormOpen" :now="data" @done="load.reload()" />
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
.identity { display: grid; gap: var(--gap-3); overflow-wrap: anywhere; }
header { display: flex; align-items: center; gap: var(--gap-3); }
section { display: grid; grid-template-columns: 140px minmax(0, 1fr) 160px; gap: var(--gap-4); padding-top: var(--gap-3); border-top: 1px solid var(--line); }
code { user-select: all; }
@media (max-width: 800px) { section { grid-template-columns: minmax(0, 1fr); } }
</style>
