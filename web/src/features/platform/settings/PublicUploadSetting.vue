<script setup lang="ts">
import { call, get } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import StateTag from '@/ui/StateTag.vue'
import { sizeText } from '@/ui/format'
import SettingRow from './SettingRow.vue'
import { useSetting } from './useSetting'

const { load, open, form, edit } = useSetting('uploads', () => get('/api/settings/public-uploads'), view => ({
  dailyMegabytes: view.dailyMegabytes, addressMegabytes: view.addressMegabytes, declinedDays: view.declinedDays,
}))
const save = () => call('PUT', '/api/settings/public-uploads', form.value!)
</script>

<template>
  <SettingRow v-slot="{ view }" name="uploads" title="公众上传" purpose="群众投诉时上传的照片和录像。超过额度的不收文件，投诉照常接收。" verb="修改额度和期限" :load="load"
    @edit="edit">
    <p v-if="!view.hasRoom"><StateTag word="已停收" tone="bad" /> 磁盘空间不足，请查看系统健康。</p>
    <p v-if="view.dailyMegabytes">
      每天共 {{ view.dailyMegabytes }} MB，每个网络地址 {{ view.addressMegabytes }} MB。{{ view.todayBytes ? `今天已收 ${sizeText(view.todayBytes)}。` : '' }}
    </p>
    <p v-else><StateTag word="不收文件" /></p>
    <p>不予受理的，文件保留 {{ view.declinedDays }} 天后删除。</p>
  </SettingRow>
  <ActionDialog v-if="form" v-model="form" v-model:open="open" title="公众上传" verb="保存" next="缩短期限后，已经到期的文件在当天删除，不能恢复。" :save="save"
    @done="load.reload">
    <FormField v-slot="{ id }" field="dailyMegabytes" label="每天总额度（MB）" hint="填 0 表示不收文件。">
      <el-input-number :id="id" v-model="form.dailyMegabytes" :min="0" :step="100" :precision="0" />
    </FormField>
    <FormField v-slot="{ id }" field="addressMegabytes" label="每个网络地址每天（MB）">
      <el-input-number :id="id" v-model="form.addressMegabytes" :min="1" :step="100" :precision="0" />
    </FormField>
    <FormField v-slot="{ id }" field="declinedDays" label="不予受理后保留（天）" hint="期限内撤销不予受理的，文件继续保留。">
      <el-input-number :id="id" v-model="form.declinedDays" :min="1" :precision="0" />
    </FormField>
  </ActionDialog>
</template>
