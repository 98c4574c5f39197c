<script setup lang="ts">
import { get } from '@/api/client'
import StateTag from '@/ui/StateTag.vue'
import { sizeText } from '@/ui/format'
import PlainSetting from './PlainSetting.vue'

const path = '/api/settings/public-uploads'
</script>

<template>
  <PlainSetting v-slot="{ view }" name="uploads" title="公众上传" purpose="群众投诉时上传的照片和录像。超过额度后不再接收文件，投诉照常接收。" verb="修改额度和期限"
    :path="path" :fetch-view="() => get(path)" next="缩短期限后，已到期的文件在当天删除，无法恢复。">
    <p v-if="!view.hasRoom"><StateTag word="已停收" tone="bad" /> 磁盘空间不足，请查看系统健康。</p>
    <p v-if="view.dailyMegabytes">
      每天共 {{ view.dailyMegabytes }} MB，每个网络地址 {{ view.addressMegabytes }} MB。{{ view.todayBytes ? `今天已收 ${sizeText(view.todayBytes)}。` : '' }}
    </p>
    <p v-else><StateTag word="不接收文件" /></p>
    <p>不予受理的投诉，其文件保留 {{ view.declinedDays }} 天后删除。</p>
  </PlainSetting>
</template>
