<script setup lang="ts">
import { call, get } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import StateTag from '@/ui/StateTag.vue'
import SettingRow from './SettingRow.vue'
import { useSetting } from './useSetting'

// An internal network address is useless on a paper, so the current origin is proposed only if it is a domain name.
const proposedAddress = /^[\d.]+$|^\[|^[^.]+$|\.local$/.test(location.hostname) ? '' : location.origin
const example = '例如 https://sthjj.example.gov.cn'
const { load, open, form, edit } = useSetting('address', () => get('/api/settings/public-address'), view => ({ address: view.address || proposedAddress }))
const save = () => call('PUT', '/api/settings/public-address', form.value!)
</script>

<template>
  <SettingRow v-slot="{ view }" name="address" title="对外地址" purpose="文书上的验证二维码和消息里的链接，都打开这个网址。" verb="填写对外地址" :load="load" @edit="edit">
    <p v-if="view.address"><a :href="`${view.address}/public/`" target="_blank" rel="noopener">{{ view.address }}</a></p>
    <p v-else><StateTag word="未设置" tone="near" /> 文书上不印核验二维码。</p>
  </SettingRow>
  <ActionDialog v-if="form" v-model="form" v-model:open="open" title="对外地址" verb="保存" next="已经制发的文书不变。" :save="save" @done="load.reload">
    <FormField v-slot="{ id }" field="address" label="对外地址" hint="企业和群众在自己的手机上能打开的网址。保存后请用手机试一次。">
      <el-input :id="id" v-model="form.address" :placeholder="example" />
    </FormField>
  </ActionDialog>
</template>
