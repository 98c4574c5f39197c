<script setup lang="ts">
import { computed } from 'vue'
import { call, get } from '@/api/client'
import { useDivisions } from '@/frame/divisions'
import ActionDialog from '@/ui/ActionDialog.vue'
import DivisionSelect from '@/ui/DivisionSelect.vue'
import FormField from '@/ui/FormField.vue'
import StateTag from '@/ui/StateTag.vue'
import SettingRow from './SettingRow.vue'
import { useSetting } from './useSetting'

const divisions = useDivisions()
const ownDivision = computed(() => (divisions.tree.length === 1 ? divisions.tree[0] : undefined))
const { load, open, form, edit } = useSetting('reports', () => get('/api/settings/reports'), view => ({
  divisions: view.state.version === 0 && ownDivision.value ? [ownDivision.value.code] : view.areas.map(area => area.code),
}))
const childCodes = computed(() => ownDivision.value?.children?.filter(one => one.code.length === 6).map(one => one.code) ?? [])
const nameOf = (code: string) => divisions.nameOf(code) ?? load.data.value?.areas.find(area => area.code === code)?.name ?? code
const addDivisions = (...codes: string[]) => { form.value!.divisions = [...new Set([...form.value!.divisions, ...codes])] }
const save = () => call('PUT', '/api/settings/reports', form.value!)
</script>

<template>
  <SettingRow v-slot="{ view }" name="reports" title="自动报告" purpose="到期自动起草监测日报、周报和月报，经人工核对后报审。" verb="选择区域" :load="load" @edit="edit">
    <p v-if="view.areas.length"><StateTag word="自动起草" tone="good" /> {{ view.areas.map(area => area.name).join('、') }}</p>
    <p v-else><StateTag word="不自动起草" /> 报告需要时手动编制。</p>
  </SettingRow>
  <ActionDialog v-if="form" v-model="form" v-model:open="open" title="自动报告" verb="保存" next="每个区域每天一份日报。" :save="save" @done="load.reload">
    <div class="areas">
      <el-tag v-for="code in form.divisions" :key="code" closable @close="form.divisions = form.divisions.filter(other => other !== code)">
        {{ nameOf(code) }}
      </el-tag>
      <span v-if="!form.divisions.length" class="hint">未选择区域，不自动起草。</span>
    </div>
    <FormField v-slot="{ id }" field="divisions" label="添加区域">
      <DivisionSelect :id="id" :model-value="undefined" @update:model-value="code => code && addDivisions(code)" />
    </FormField>
    <p v-if="childCodes.length"><button type="button" class="as-link" @click="addDivisions(...childCodes)">添加全部 {{ childCodes.length }} 个下级区域</button></p>
  </ActionDialog>
</template>

<style scoped>
.areas .el-tag { margin: 0 var(--gap-2) var(--gap-1) 0; }
</style>
