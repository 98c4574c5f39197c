<script setup lang="ts">
import { call, get } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import SettingRow from './SettingRow.vue'
import { useSetting } from './useSetting'

const { load, open, form, edit } = useSetting('cameras', () => get('/api/settings/cameras'),
  ({ networks, bufferHours, bufferGigabytes, clipGigabytes }) => ({ networks, bufferHours, bufferGigabytes, clipGigabytes }))
const save = () => call('PUT', '/api/settings/cameras', form.value!)
</script>

<template>
  <SettingRow v-slot="{ view }" name="cameras" title="摄像机" purpose="允许连接哪些网段的摄像机，录像最多占用多少磁盘。" verb="修改" :load="load" @edit="edit">
    <p>{{ view.networks ? `网段：${view.networks.split(',').join('、')}` : '没有设置网段，不连接任何摄像机。' }}</p>
    <p v-if="view.networks">循环录像保存 {{ view.bufferHours }} 小时，最多 {{ view.bufferGigabytes }} GB；每 30 天最多自动留存 {{ view.clipGigabytes }} GB。</p>
  </SettingRow>
  <ActionDialog v-if="form" v-model="form" v-model:open="open" title="摄像机" verb="保存" :save="save" @done="load.reload">
    <FormField v-slot="{ id }" field="networks" label="摄像机和视频平台的网段" hint="例如 10.20.0.0/16,10.5.0.7。只填摄像机和视频平台的地址，不含办公电脑。">
      <el-input :id="id" v-model="form.networks" type="textarea" :rows="2" />
    </FormField>
    <FormField v-slot="{ id }" field="bufferHours" label="循环录像保存小时数" required hint="日均值在次日判定，企业也常在次日才标记，建议不少于 36 小时。">
      <el-input-number :id="id" v-model="form.bufferHours" :min="2" :max="720" :precision="0" />
    </FormField>
    <FormField v-slot="{ id }" field="bufferGigabytes" label="循环录像最多占用（GB）" required hint="一路 512 kbps 的子码流，36 小时约 8 GB。写满后先删最早的。">
      <el-input-number :id="id" v-model="form.bufferGigabytes" :min="1" :precision="0" />
    </FormField>
    <FormField v-slot="{ id }" field="clipGigabytes" label="每 30 天最多自动留存（GB）" required hint="留存的录像是证据，不会删除，并且进入备份。人工留存不受此限。">
      <el-input-number :id="id" v-model="form.clipGigabytes" :min="0" :precision="0" />
    </FormField>
  </ActionDialog>
</template>
