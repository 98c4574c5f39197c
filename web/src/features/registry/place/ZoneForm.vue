<script setup lang="ts">
import { computed } from 'vue'
import type { Schemas } from '@/api/served'
import { useDivisions } from '@/frame/divisions'
import RequestForm from '@/ui/RequestForm.vue'
import { choicesFrom } from '@/ui/formOptions'

/** Adds a development zone, or renames `zone`. */
const props = defineProps<{ home: string, zone?: Schemas['ShowHomePart'], name?: string }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ saved: [code: string] }>()
const divisions = useDivisions()
// Only a province has to say in which of its cities the zone lies; a municipality has none.
const cities = computed(() => (props.home.endsWith('0000') ? divisions.tree[0]?.children ?? [] : []).filter(one => !/^(市辖区|县)$/.test(one.name)))

const onDone = (answer: unknown) => emit('saved', (props.zone ?? answer as Schemas['KeepZonesAdded']).code)
</script>

<template>
  <RequestForm v-if="zone" v-model:open="open" method="PUT" :path="`/api/place/zones/${zone.code}`" title="开发区改名" verb="保存"
    :initial="{ name: divisions.nameOf(zone.code) ?? zone.name }" :extra-body="{ version: zone.zoneVersion ?? 0 }" @done="onDone" />
  <RequestForm v-else v-model:open="open" path="/api/place/zones" title="添加开发区" verb="添加" :initial="{ name }"
    :overrides="{ parent: cities.length ? { required: true, choices: choicesFrom(cities) } : null }" @done="onDone">
    <template #above><p class="hint">行政区划中没有的开发区、新区、基地。添加后，登记污染源、设立机构和岗位时均可选择。</p></template>
  </RequestForm>
</template>
