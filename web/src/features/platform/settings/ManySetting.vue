<script setup lang="ts">
import { call, get } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import SettingRow from './SettingRow.vue'
import { useSetting } from './useSetting'

const { load, open, form, edit } = useSetting('many', () => get('/api/settings/many-acts'), view => ({ readFirst: view.readFirst }))
const save = () => call('PUT', '/api/settings/many-acts', form.value!)
</script>

<template>
  <SettingRow v-slot="{ view }" name="many" title="批量审核" purpose="一次审核多项时，系统随机点出几项，请审核人先打开看过。" verb="修改抽看件数" :load="load" @edit="edit">
    <p>{{ view.readFirst ? `每次随机抽看 ${view.readFirst} 项。` : '不抽看。' }}</p>
  </SettingRow>
  <ActionDialog v-if="form" v-model="form" v-model:open="open" title="批量审核" verb="保存" :save="save" @done="load.reload">
    <FormField v-slot="{ id }" field="readFirst" label="随机抽看（项）" hint="填 0 表示不抽看。">
      <el-input-number :id="id" v-model="form.readFirst" :min="0" :max="20" :precision="0" />
    </FormField>
  </ActionDialog>
</template>
