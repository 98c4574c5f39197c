<script setup lang="ts">
import { call, get } from '@/api/client'
import { words } from '@/api/words'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { numberText } from '@/ui/format'
import SettingRow from './SettingRow.vue'
import { useSetting } from './useSetting'

const { load, open, form, edit } = useSetting('discussion', () => get('/api/settings/discussion'),
  ({ from, person, organisation }) => ({ from, person, organisation }))
const save = () => call('PUT', '/api/settings/discussion', form.value!)
const amounts = { person: '个人、个体工商户（元）', organisation: '法人和其他组织（元）' } as const
</script>

<template>
  <SettingRow v-slot="{ view }" name="discussion" title="集体讨论" purpose="法定以外，本局可以规定更多的案件须经负责人集体讨论。" verb="修改标准" :load="load" @edit="edit">
    <p>
      {{ words.DiscussionFrom[view.from].word }}<template v-if="view.from === 'amounts'">：个人 {{ numberText(view.person ?? 0) }} 元，法人和其他组织
        {{ numberText(view.organisation ?? 0) }} 元</template>
    </p>
    <p class="hint">法定：罚款和没收合计 {{ numberText(view.byLaw) }} 元以上，吊销许可证件、责令停产等，或者案情复杂（生态环境行政处罚办法第五十二条）。</p>
  </SettingRow>
  <ActionDialog v-if="form" v-model="form" v-model:open="open" title="集体讨论" verb="保存" :save="save" @done="load.reload">
    <FormField v-slot="{ id }" field="from" label="须经集体讨论的案件" hint="已经制作告知书的案件不受影响。">
      <el-radio-group :id="id" v-model="form.from">
        <el-radio v-for="({ word }, key) in words.DiscussionFrom" :key="key" :value="key">{{ word }}</el-radio>
      </el-radio-group>
    </FormField>
    <template v-if="form.from === 'amounts'">
      <FormField v-for="(label, key) in amounts" :key="key" v-slot="{ id }" :field="key" :label="label" hint="罚款和没收违法所得合并计算，含本数。" required>
        <el-input-number :id="id" v-model="form[key]" :min="0" :precision="0" :controls="false" />
      </FormField>
    </template>
  </ActionDialog>
</template>
