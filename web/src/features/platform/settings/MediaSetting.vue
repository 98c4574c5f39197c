<script setup lang="ts">
import { watch } from 'vue'
import { byItself, call, get } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import StateTag from '@/ui/StateTag.vue'
import SettingRow from './SettingRow.vue'
import { useSetting } from './useSetting'

const { load, open, form, edit } = useSetting('media', () => get('/api/settings/media'),
  ({ enabled, port, hosts, machine }) => ({ enabled, port, hosts, machine }))
const save = () => call('PUT', '/api/settings/media', form.value!)

// The video service takes a few seconds to start, so its status is reloaded while it is not running.
watch(load.data, (view, _, cleanUp) => {
  if (!view?.advice) return
  const timer = setTimeout(() => void byItself(() => void load.reload()), 4000)
  cleanUp(() => clearTimeout(timer))
})
</script>

<template>
  <SettingRow v-slot="{ view }" name="media" title="视频服务" purpose="排口的实时画面、执法人员的视频连线和录像片段。" verb="设置视频服务" :load="load" @edit="edit">
    <p v-if="!view.enabled"><StateTag word="未启用" tone="paused" /> 其他功能不受影响。<a href="/manual/video" target="_blank" rel="noopener">怎样安装</a></p>
    <p v-else-if="view.advice"><StateTag word="没有运行" tone="bad" /> {{ view.advice }}</p>
    <p v-else><StateTag word="运行中" tone="good" /> 防火墙要开放 {{ view.port }} 端口（UDP 和 TCP）。</p>
  </SettingRow>
  <ActionDialog v-if="form" v-model="form" v-model:open="open" title="视频服务" verb="保存" next="正在播放的画面会中断十秒左右。" :save="save" @done="load.reload">
    <p><el-checkbox v-model="form.enabled">启用视频服务</el-checkbox></p>
    <FormField v-slot="{ id }" field="port" label="视频端口" hint="画面和声音走这个端口，不经过网页的代理服务器。UDP 和 TCP 都要开放。">
      <el-input-number :id="id" v-model="form.port" :controls="false" :precision="0" :value-on-clear="8189" />
    </FormField>
    <FormField v-slot="{ id }" field="hosts" label="外网地址" hint="手机从外网连入的，填写防火墙对外的 IP 地址，并把同一个端口映射到服务器。只在内网使用的不填。">
      <el-input :id="id" v-model="form.hosts" />
    </FormField>
    <FormField v-if="load.data.value?.machine" v-slot="{ id }" field="machine" label="运行视频服务的服务器" hint="集群有多台服务器的，填写其中一台的内网 IP 地址。">
      <el-input :id="id" v-model="form.machine" />
    </FormField>
  </ActionDialog>
</template>
