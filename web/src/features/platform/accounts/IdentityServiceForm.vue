<script setup lang="ts">
import { computed, ref } from 'vue'
import { call } from '@/api/client'
import { asProblem } from '@/api/problem'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { optionsOf } from '@/ui/tone'

const { now } = defineProps<{ now: Schemas['IdentitySettingsView'] }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()
const { version } = now.state
const form = ref<Required<Schemas['IdentityProvider']> & { secret: string }>({
  protocol: 'oauth', name: '统一身份认证', address: '', enabled: false, site: location.origin, clientId: '', tokenAddress: '', userAddress: '', scope: '',
  subjectField: '', nameField: '', exchange: 'form', tokenPlace: 'header', clientIdParameter: 'client_id', secretParameter: 'client_secret', pkce: true,
  plainHttp: false, ...now.service, secret: '',
})
const isOauth = computed(() => form.value.protocol === 'oauth')
const isCas = computed(() => form.value.protocol.startsWith('cas'))
const usesHttp = computed(() => [form.value.address, form.value.tokenAddress, form.value.userAddress].some(address => /^\s*http:/i.test(address)))
const [asksRebind, rebind] = [ref(false), ref(false)]

async function save() {
  const { secret, ...service } = form.value
  try { await call('PUT', '/api/identity-service', { version, service, secret, rebind: rebind.value }) }
  catch (thrown) {
    if (asProblem(thrown).code === 'identity-rebind') asksRebind.value = true
    throw thrown
  }
}
</script>

<template>
  <ActionDialog v-model="form" v-model:open="open" title="统一身份认证" verb="保存" next="保存后请试登录。" wide :save="save" @done="emit('done')">
    <el-checkbox v-if="asksRebind" v-model="rebind">确定更换，所有用户重新绑定</el-checkbox>
    <FormField field="protocol" label="协议">
      <el-radio-group v-model="form.protocol" aria-label="协议" :options="optionsOf(words.IdentityProtocol)" />
    </FormField>
    <div class="pairs">
      <FormField v-slot="{ id }" field="name" label="按钮上的名称" required><el-input :id="id" v-model="form.name" maxlength="20" /></FormField>
      <FormField v-slot="{ id }" field="site" label="本系统的地址" required><el-input :id="id" v-model="form.site" /></FormField>
      <FormField v-slot="{ id }" class="whole" field="address" :label="isOauth ? '授权地址' : '服务地址'" required>
        <el-input :id="id" v-model="form.address" :placeholder="isOauth ? '通常以 /authorize 结尾' : isCas ? '登录页的地址，通常以 /cas/login 结尾' : '接入说明中的 issuer'" />
      </FormField>
      <template v-if="!isCas">
        <FormField v-slot="{ id }" field="clientId" label="应用编号" required><el-input :id="id" v-model="form.clientId" autocomplete="off" /></FormField>
        <FormField v-slot="{ id }" field="secret" label="应用密钥">
          <el-input :id="id" v-model="form.secret" type="password" autocomplete="new-password" :placeholder="now.hasSecret ? '已保存，留空表示不修改' : ''" />
        </FormField>
      </template>
      <template v-if="isOauth">
        <FormField v-slot="{ id }" field="tokenAddress" label="令牌地址" required><el-input :id="id" v-model="form.tokenAddress" /></FormField>
        <FormField v-slot="{ id }" field="exchange" label="取令牌的方式">
          <el-select :id="id" v-model="form.exchange" :options="optionsOf(words.TokenExchange)" />
        </FormField>
        <FormField v-slot="{ id }" field="userAddress" label="用户信息地址" required><el-input :id="id" v-model="form.userAddress" /></FormField>
        <FormField v-slot="{ id }" field="tokenPlace" label="获取用户信息的方式">
          <el-select :id="id" v-model="form.tokenPlace" :options="optionsOf(words.TokenPlace)" />
        </FormField>
      </template>
      <template v-if="isOauth || isCas">
        <FormField v-slot="{ id }" field="subjectField" label="标识字段" :required="isOauth" hint="须每人唯一且本人无法修改；请勿使用姓名、手机号或身份证号。">
          <el-input :id="id" v-model="form.subjectField" :placeholder="isOauth ? '例如 data.userId' : '默认使用对方的登录名'" />
        </FormField>
        <FormField v-slot="{ id }" field="nameField" label="姓名字段" hint="仅用于显示，选填。"><el-input :id="id" v-model="form.nameField" /></FormField>
      </template>
      <template v-if="isOauth">
        <FormField v-slot="{ id }" field="scope" label="授权范围"><el-input :id="id" v-model="form.scope" placeholder="接入说明中的 scope，如无可不填" /></FormField>
        <FormField v-slot="{ id }" field="parameters" label="编号和密钥的参数名">
          <div class="pairs"><el-input :id="id" v-model="form.clientIdParameter" /><el-input v-model="form.secretParameter" aria-label="密钥的参数名" /></div>
        </FormField>
        <el-checkbox v-model="form.pkce" class="whole">校验授权码（PKCE），仅在对方不支持时取消</el-checkbox>
      </template>
      <el-checkbox v-if="usesHttp && (isOauth || isCas)" v-model="form.plainHttp" class="whole">允许不加密的地址（仅限内网；线路被窃听时他人可冒名登录）</el-checkbox>
    </div>
  </ActionDialog>
</template>

<style scoped>
.pairs { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: var(--gap-3); }
.whole { grid-column: 1 / -1; }
</style>
