<script setup lang="ts">
import { watch } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useLoad } from '@/ui/useLoad'
import type { Condition } from './question'

/** One condition, which matches any of the chosen members. It offers the members of the selected period, and those that are `known` to exist. */
const props = defineProps<{
  dataset: string, title: string, condition: Condition, known?: readonly Schemas['Member'][], from?: string | null, to?: string | null
}>()
const emit = defineEmits<{ choose: [members: string[]], remove: [] }>()
const load = useLoad(() =>
  get(`/api/datasets/${props.dataset}/table`, { by: props.condition.dimension, from: props.from ?? undefined, to: props.to ?? undefined }))
watch(() => `${props.from}${props.to}`, () => load.reload())
const occurred = () => load.data.value?.groups.map(group => group.members[0]!) ?? []
const members = () => [...occurred(), ...props.known?.filter(one => !occurred().some(other => other.key === one.key)) ?? []]
const options = () => [
  ...members().map(one => ({ value: one.key, label: one.name })),
  ...props.condition.members.filter(key => !members().some(one => one.key === key)).map(value => ({ value, label: '本时段无记录的项目' })),
]
</script>

<template>
  <div class="condition">
    <span>{{ title }}是</span>
    <button type="button" class="as-link" :aria-label="`移除条件：${title}`" @click="emit('remove')">移除</button>
    <el-select-v2 :model-value="condition.members" :options="options()" multiple filterable :aria-label="`${title}是`" placeholder="可选择一项或多项"
      :no-data-text="load.problem.value?.title ?? '该时段无记录'" @update:model-value="(chosen: string[]) => emit('choose', chosen)" />
  </div>
</template>

<style scoped>
.condition { display: flex; flex-wrap: wrap; justify-content: space-between; gap: 2px; font-size: 13px; }
</style>
