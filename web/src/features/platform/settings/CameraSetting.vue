<script setup lang="ts">
import { get } from '@/api/client'
import PlainSetting from './PlainSetting.vue'

const path = '/api/settings/cameras'
</script>

<template>
  <PlainSetting v-slot="{ view }" name="cameras" title="摄像机" purpose="设置允许连接的摄像机网段和录像占用磁盘的上限。" verb="修改"
    :path="path" :fetch-view="() => get(path)">
    <p>{{ view.networks ? `网段：${view.networks.split(',').join('、')}` : '未设置网段，不连接任何摄像机。' }}</p>
    <p v-if="view.networks">循环录像保存 {{ view.bufferHours }} 小时，最多 {{ view.bufferGigabytes }} GB；每 30 天最多自动留存 {{ view.clipGigabytes }} GB。</p>
  </PlainSetting>
</template>
