<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { call, get } from '@/api/client'
import type { RowOf, Schemas } from '@/api/served'
import DivisionSelect from '@/ui/DivisionSelect.vue'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'
import NamePicker from '@/ui/NamePicker.vue'

/** 划定、修改网格. */
const props = defineProps<{ grid?: RowOf<'/api/grids'> }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [] }>()
const initialForm = () => ({
  name: props.grid?.name ?? '', division: props.grid?.division ?? '', keeper: props.grid?.keeper ?? '', phone: props.grid?.phone ?? '',
  workers: props.grid?.workers ?? '', everyDays: props.grid?.everyDays ?? 7, parentId: props.grid?.parentId ?? null, version: props.grid?.version ?? 0,
})
const model = ref(initialForm())
const allGrids = shallowRef<Schemas['GridTreeNode'][]>([])
/** The parent must be a higher-level grid that contains the chosen division. */
const parentChoices = computed(() => allGrids.value.filter(({ division, level }) =>
  level < 3 && division !== model.value.division && model.value.division.startsWith(division.replace(/(00)+$/, ''))))
watch(open, async now => {
  if (!now) return
  model.value = initialForm()
  allGrids.value = await get('/api/grids/tree')
})
const save = () => (props.grid ? call('PUT', `/api/grids/${props.grid.id}`, model.value) : call('POST', '/api/grids', model.value))
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" :title="grid ? '修改网格' : '划定网格'" verb="保存" :save="save" @done="emit('done')">
    <FormField v-slot="{ id }" field="name" label="网格名称" required><el-input :id="id" v-model="model.name" maxlength="50" /></FormField>
    <FormField v-slot="{ id }" field="division" label="区划" required>
      <DivisionSelect :id="id" v-model="model.division" />
    </FormField>
    <FormField v-slot="{ id }" field="parentId" label="上级网格">
      <el-select :id="id" v-model="model.parentId" clearable placeholder="不选就按区划归属">
        <el-option v-for="one in parentChoices" :key="one.id" :value="one.id" :label="one.name" />
      </el-select>
    </FormField>
    <FormField v-slot="{ id }" field="keeper" label="网格长" required><NamePicker :id="id" v-model="model.keeper" picks="person" /></FormField>
    <FormField v-slot="{ id }" field="phone" label="电话"><el-input :id="id" v-model="model.phone" maxlength="20" /></FormField>
    <FormField v-slot="{ id }" field="workers" label="网格员"><NamePicker :id="id" v-model="model.workers" picks="people" /></FormField>
    <FormField v-slot="{ id }" field="everyDays" label="几天巡查一次" required>
      <el-input-number :id="id" v-model="model.everyDays" :min="1" :max="365" />
    </FormField>
  </ActionDialog>
</template>
