<script setup lang="ts">
import { call, get } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import StateTag from '@/ui/StateTag.vue'
import SettingRow from './SettingRow.vue'
import { useSetting } from './useSetting'

const { load, open, form, edit } = useSetting('checkpoint', () => get('/api/settings/checkpoint'), view => ({ folder: view.folder }))
const save = () => call('PUT', '/api/settings/checkpoint', form.value!)
</script>

<template>
  <SettingRow v-slot="{ view }" name="checkpoint" title="存证检查点" purpose="在另一块磁盘上另存最新的检查点，数据被人换成旧的时能够发现。" verb="选择存放处" :load="load"
    @edit="edit">
    <p v-if="view.away"><StateTag word="目录不见了" tone="bad" /> {{ view.folder }}。请挂载它的磁盘，或者另选目录。</p>
    <p v-else-if="view.folder"><StateTag word="另存第二处" tone="good" /> {{ view.folder }}</p>
    <p v-else><StateTag word="只存一处" /> 只存在数据目录里。服务器有第二块磁盘的，建议另存。</p>
  </SettingRow>
  <ActionDialog v-if="form" v-model="form" v-model:open="open" title="存证检查点的第二存放处" verb="保存" next="保存前先试写一次。" :save="save" @done="load.reload">
    <FormField v-slot="{ id }" field="folder" label="目录" hint="服务器另一块磁盘上的空目录；不填则不另存。">
      <el-input :id="id" v-model="form.folder" placeholder="例如 /data/qingjian/checkpoint" />
    </FormField>
  </ActionDialog>
</template>
