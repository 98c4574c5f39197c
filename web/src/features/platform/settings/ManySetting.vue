<script setup lang="ts">
import { get } from '@/api/client'
import PlainSetting from './PlainSetting.vue'

const path = '/api/settings/many-acts'
</script>

<template>
  <PlainSetting v-slot="{ view }" name="many" title="批量审核" purpose="一次审核多项时，系统随机抽取若干项，须由审核人先打开查看。" verb="修改抽查件数"
    :path="path" :fetch-view="() => get(path)">
    <p>{{ view.readFirst ? `每次随机抽查 ${view.readFirst} 项。` : '不抽查。' }}</p>
  </PlainSetting>
</template>
