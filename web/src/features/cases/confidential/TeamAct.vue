<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { get, pathOf, post } from '@/api/client'
import type { RowOf } from '@/api/served'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import { perform } from '@/ui/feedback'
import { plainText, today } from '@/ui/format'

/** The actions of a team that name a person. */
const props = defineProps<{ special: RowOf<'/api/special-cases'>, name: string }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()

const form = computed(() => props.name === 'plan' ? { word: '安排任务', field: 'what', label: '任务' }
  : props.name === 'addMember' ? { word: '增加成员', field: 'part', label: '分工' } : { word: '调出成员', field: 'reason', label: '理由' })
const model = ref({ personId: '', text: '', dueOn: '' })
const people = ref<{ personId: string, name: string, post: string }[]>([])
watch(open, async now => {
  if (!now) return
  model.value = { personId: '', text: '', dueOn: today(7) }
  people.value = props.name === 'addMember' ? [] : props.special.members.map(({ personId, name, part }) => ({ personId, name, post: part }))
  if (props.name === 'addMember') await perform(async () => { people.value = await get(`/api/special-cases/${props.special.id}/candidates`) })
}, { immediate: true })
const save = () => post(pathOf(`/api/special-cases/${props.special.id}`, props.name), {
  version: props.special.version, personId: model.value.personId, [form.value.field]: model.value.text,
  ...props.name === 'plan' && { dueOn: model.value.dueOn },
})
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" :title="form.word" :verb="form.word" :save="save" @done="emit('done')">
    <FormField v-slot="{ id }" field="personId" label="人员" required>
      <el-select :id="id" v-model="model.personId" filterable placeholder="请选择">
        <el-option v-for="one in people" :key="one.personId" :value="one.personId" :label="plainText(`${one.name}（${one.post}）`)" />
      </el-select>
    </FormField>
    <FormField v-slot="{ id }" :key="form.field" :field="form.field" :label="form.label" required><el-input :id="id" v-model="model.text" /></FormField>
    <FormField v-if="name === 'plan'" v-slot="{ id }" field="dueOn" label="完成期限" required>
      <el-date-picker :id="id" v-model="model.dueOn" value-format="YYYY-MM-DD" :clearable="false" />
    </FormField>
  </ActionDialog>
</template>
