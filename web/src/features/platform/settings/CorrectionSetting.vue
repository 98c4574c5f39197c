<script setup lang="ts">
import { call, get } from '@/api/client'
import { words } from '@/api/words'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import SettingRow from './SettingRow.vue'
import { useSetting } from './useSetting'

const { load, open, form, edit } = useSetting('corrections', () => get('/api/settings/corrections'), view => ({ approver: view.approver }))
const save = () => call('PUT', '/api/settings/corrections', form.value!)
</script>

<template>
  <SettingRow v-slot="{ view }" name="corrections" title="更正和撤回" purpose="别人已经据此办理的事项，更正或撤回要由第二个人批准。" verb="修改批准人" :load="load"
    @edit="edit">
    <p>{{ words.CorrectionApprover[view.approver].word }}</p>
  </SettingRow>
  <ActionDialog v-if="form" v-model="form" v-model:open="open" title="更正和撤回" verb="保存" :save="save" @done="load.reload">
    <FormField v-slot="{ id }" field="approver" label="批准人" hint="除申请人外没有这样的人时，依次改由执法负责人、另一名执法人员批准。已经提交的申请不受影响。">
      <el-select :id="id" v-model="form.approver">
        <el-option v-for="({ word }, key) in words.CorrectionApprover" :key="key" :value="key" :label="word" />
      </el-select>
    </FormField>
  </ActionDialog>
</template>
