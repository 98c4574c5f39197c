<script setup lang="ts">
import { get } from '@/api/client'
import StateTag from '@/ui/StateTag.vue'
import PlainSetting from './PlainSetting.vue'

// An internal network address is useless on a paper, so the current origin is proposed only if it is a domain name.
const proposedAddress = /^[\d.]+$|^\[|^[^.]+$|\.local$/.test(location.hostname) ? '' : location.origin
const path = '/api/settings/public-address'
</script>

<template>
  <PlainSetting v-slot="{ view }" name="address" title="对外地址" purpose="文书上的验证二维码和消息中的链接均指向该网址。" verb="填写对外地址"
    :path="path" :fetch-view="() => get(path)" next="已制发的文书不变。" :initial="view => ({ address: view.address || proposedAddress })">
    <p v-if="view.address"><a :href="`${view.address}/public/`" target="_blank" rel="noopener">{{ view.address }}</a></p>
    <p v-else><StateTag word="未设置" tone="near" /> 当事人扫描文书上的核验码无法打开核验页面。</p>
  </PlainSetting>
</template>
