<script setup lang="ts">
import { call, get } from '@/api/client'
import ActDialog from '@/ui/ActDialog.vue'
import StateTag from '@/ui/StateTag.vue'
import SettingRow from './SettingRow.vue'
import { useSetting } from './useSetting'

const title = '法定校验对所有调用方生效'
const purpose = '办理权限和文书合法性始终校验。开启后，其他系统通过接口办理时，后来增加的填写项和手续也不能跳过；新开通的单位建议开启。'
const { load, open, form, edit } = useSetting('guards', () => get('/api/settings/guards'), view => ({ bindAll: view.bindAll || view.state.version === 0 }))
const save = () => call('PUT', '/api/settings/guards', form.value!)
</script>

<template>
  <SettingRow v-slot="{ view }" name="guards" :title="title" :purpose="purpose" verb="开启或者关闭" :load="load" @edit="edit">
    <p v-if="view.bindAll"><StateTag word="已开启" tone="good" /></p>
    <p v-else><StateTag word="未开启" tone="near" /> 在页面上办理始终受全部法定校验约束。</p>
  </SettingRow>
  <ActDialog v-if="form" v-model="form" v-model:open="open" :title="title" verb="保存" :save="save" @done="load.reload">
    <p>{{ purpose }}</p>
    <el-radio-group v-model="form.bindAll" :aria-label="title">
      <el-radio :value="true">开启</el-radio><el-radio :value="false">关闭</el-radio>
    </el-radio-group>
    <p class="hint">已经有其他系统在办案的，请先告知对方：开启后，手续不全的调用会被拒绝。</p>
  </ActDialog>
</template>
