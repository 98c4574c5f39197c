<script setup lang="ts">
import { computed, ref } from 'vue'
import { call } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useDivisions } from '@/frame/divisions'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormField from '@/ui/FormField.vue'

/** Adds a development zone, or renames `zone`. */
const props = defineProps<{ home: string, zone?: Schemas['ShowHomePart'], name?: string }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ saved: [code: string] }>()
const divisions = useDivisions()
const model = ref({ name: props.zone ? divisions.nameOf(props.zone.code) ?? props.zone.name : props.name ?? '', parent: '', code: '' })
// Only a province has to say in which of its cities the zone lies; a municipality has none.
const cities = computed(() => (props.home.endsWith('0000') ? divisions.tree[0]?.children ?? [] : []).filter(one => !/^(市辖区|县)$/.test(one.name)))

async function save() {
  const { zone } = props
  if (zone) await call('PUT', `/api/place/zones/${zone.code}`, { name: model.value.name, version: zone.zoneVersion ?? 0 })
  const { code } = zone ?? await call('POST', '/api/place/zones', model.value)
  emit('saved', code)
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" :title="zone ? '开发区改名' : '添加开发区'" :verb="zone ? '保存' : '添加'" :save="save">
    <p v-if="!zone" class="hint">行政区划里没有的开发区、新区、基地。添加后，登记污染源、设立机构和岗位时都能选它。</p>
    <FormField v-slot="{ id }" field="name" label="名称" required><el-input :id="id" v-model="model.name" maxlength="30" /></FormField>
    <template v-if="!zone">
      <FormField v-if="cities.length" v-slot="{ id }" field="parent" label="所在的市" required>
        <el-select :id="id" v-model="model.parent" filterable placeholder="请选择">
          <el-option v-for="one in cities" :key="one.code" :value="one.code" :label="one.name" />
        </el-select>
      </FormField>
      <FormField v-slot="{ id }" field="code" label="区划代码" hint="上级给它编过代码的请填写；没有的留空，由系统编一个。代码以后不能改。">
        <el-input :id="id" v-model="model.code" maxlength="9" />
      </FormField>
    </template>
  </ActionDialog>
</template>
