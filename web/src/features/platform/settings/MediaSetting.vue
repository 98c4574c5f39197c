<script setup lang="ts">
import { watch } from 'vue'
import { byItself, get } from '@/api/client'
import RequestForm from '@/ui/RequestForm.vue'
import StateTag from '@/ui/StateTag.vue'
import SettingRow from './SettingRow.vue'
import { useSetting } from './useSetting'

const { load, open, form, edit } = useSetting('media', () => get('/api/settings/media'), view => view)

// The video service takes a few seconds to start, so its status is reloaded while it is not running.
watch(load.data, (view, _, cleanUp) => {
  if (!view?.advice) return
  const timer = setTimeout(() => void byItself(() => void load.reload()), 4000)
  cleanUp(() => clearTimeout(timer))
})
</script>

<template>
  <SettingRow v-slot="{ view }" name="media" title="视频服务" purpose="排口的实时画面、执法人员的视频连线和录像片段。" verb="设置视频服务" :load="load" @edit="edit">
    <p v-if="!view.enabled"><StateTag word="未启用" tone="paused" /> 其他功能不受影响。<a href="/manual/video" target="_blank" rel="noopener">如何安装</a></p>
    <p v-else-if="view.advice"><StateTag word="没有运行" tone="bad" /> {{ view.advice }}</p>
    <p v-else><StateTag word="运行中" tone="good" /> 防火墙须开放 {{ view.port }} 端口（UDP 和 TCP）。</p>
  </SettingRow>
  <RequestForm v-model:open="open" method="PUT" path="/api/settings/media" title="视频服务" verb="保存" next="正在播放的画面将中断十秒左右。" :initial="form"
    :overrides="{ enabled: { kind: 'tick' }, machine: form?.machine ? {} : null }" :extra-body="{ version: form?.version }" @done="load.reload" />
</template>
