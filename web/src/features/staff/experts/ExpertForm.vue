<script setup lang="ts">
import { ref, watch } from 'vue'
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { useColleagues } from '../library/colleagues'
import type { Expert } from './expert'

/** Enrols an expert, or changes the one that is given. */
const props = defineProps<{ grades: readonly Schemas['ListExpertsRung'][], file?: { thing: Expert, version: number } }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [id: string] }>()
const colleagues = useColleagues('keepStaffFiles')

const initialForm = (one?: Expert) => ({
  outside: Boolean(one && !one.personId), personId: one?.personId ?? '', roles: [...one?.roles ?? ['adviser' as const]], fields: [...one?.fields ?? []],
  name: one?.name ?? '', unit: one?.unit ?? '', jobTitle: one?.jobTitle ?? '', officePhone: one?.officePhone ?? '', grade: one?.grade ?? '',
  about: one?.about ?? '',
})
const model = ref(initialForm())
watch(open, () => { if (open.value) model.value = initialForm(props.file?.thing) }, { immediate: true })

let id = ''
async function save() {
  const { outside, personId, ...formValues } = model.value
  const facts = { ...formValues, grade: outside ? '' : formValues.grade }
  if (props.file) await call('POST', `/api/experts/${props.file.thing.id}/amend`, { version: props.file.version, facts })
  else id = (await call('POST', '/api/experts', { personId: outside ? null : personId, facts })).id
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" :title="file ? `修改：${file.thing.name}` : '专家入库'" verb="保存" wide :save="save"
    :check="now => ({ personId: now.outside || now.personId ? [] : ['请选择一位同事。'] })" @done="emit('done', id)">
    <FormField v-if="!file" v-slot="{ id: field }" field="outside" label="来源">
      <el-radio-group :id="field" v-model="model.outside" aria-label="来源">
        <el-radio-button :value="false">本系统人员</el-radio-button><el-radio-button :value="true">外聘</el-radio-button>
      </el-radio-group>
    </FormField>
    <template v-if="model.outside">
      <FormField v-slot="{ id: field }" field="name" label="姓名" required><el-input :id="field" v-model="model.name" maxlength="30" /></FormField>
      <FormField v-slot="{ id: field }" field="unit" label="单位" required><el-input :id="field" v-model="model.unit" maxlength="60" /></FormField>
    </template>
    <template v-else>
      <FormField v-if="!file" v-slot="{ id: field }" field="personId" label="人员" required>
        <el-select :id="field" v-model="model.personId" filterable placeholder="请选择">
          <el-option v-for="(name, key) in colleagues" :key="key" :value="key" :label="name" />
        </el-select>
      </FormField>
      <FormField v-slot="{ id: field }" field="grade" label="梯队">
        <el-select :id="field" v-model="model.grade" clearable placeholder="不列入">
          <el-option v-for="grade in grades" :key="grade.code" :value="grade.code" :label="grade.people.title" />
        </el-select>
      </FormField>
    </template>
    <FormField v-slot="{ id: field }" field="roles" label="类别" required>
      <el-checkbox-group :id="field" v-model="model.roles" aria-label="类别">
        <el-checkbox v-for="({ word }, key) in words.ExpertRole" :key="key" :value="key">{{ word }}</el-checkbox>
      </el-checkbox-group>
    </FormField>
    <FormField v-slot="{ id: field }" field="fields" label="专业领域" required>
      <el-checkbox-group :id="field" v-model="model.fields" aria-label="专业领域">
        <el-checkbox v-for="({ word }, key) in words.ExpertField" :key="key" :value="key">{{ word }}</el-checkbox>
      </el-checkbox-group>
    </FormField>
    <FormField v-slot="{ id: field }" field="jobTitle" label="职称或职务"><el-input :id="field" v-model="model.jobTitle" maxlength="40" /></FormField>
    <FormField v-slot="{ id: field }" field="officePhone" label="办公电话" hint="辖区内的同事都能看到，请不要填私人号码。">
      <el-input :id="field" v-model="model.officePhone" maxlength="30" />
    </FormField>
    <FormField v-slot="{ id: field }" field="about" label="专长"><el-input :id="field" v-model="model.about" type="textarea" maxlength="1000" /></FormField>
  </ActionDialog>
</template>
