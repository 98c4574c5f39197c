<script setup lang="ts">
import { computed, ref } from 'vue'
import { useDivisions } from '@/frame/divisions'
import { offered, rowsOf } from './divisionRows'

/** Chooses a division of the caller's area. Only a few dozen are drawn at a time; typing finds the others. */
const props = defineProps<{
  /** The divisions above the installation's own can be chosen too, as for a certificate of the province. */
  above?: boolean
  /** Only counties and development zones. */
  counties?: boolean
}>()
const chosen = defineModel<string | null | undefined>({ required: true })
const divisions = useDivisions()
const searchText = ref('')
const rows = computed(() => {
  const all = rowsOf(divisions.tree, props.above && divisions.tree[0]?.code === divisions.home?.division ? divisions.home?.above : [])
  return props.counties ? all.filter(one => one.code.length === 6 && !one.code.endsWith('00')).map(one => ({ ...one, depth: 0 })) : all
})
const shownRows = computed(() => offered(rows.value, searchText.value, chosen.value))
</script>

<template>
  <el-select :model-value="chosen || undefined" filterable :filter-method="(text: string) => { searchText = text }" default-first-option
    placeholder="请选择，或输入名称查找" no-data-text="未找到该区划" @update:model-value="(code?: string) => { chosen = code ?? '' }"
    @visible-change="(open: boolean) => { if (!open) searchText = '' }">
    <el-option v-for="one in shownRows" :key="one.code" :value="one.code" :label="one.name">
      <span :style="{ paddingLeft: `${searchText ? 0 : one.depth}em` }">{{ one.name }}</span>
      <span v-if="one.within && (divisions.tree.length > 1 || (searchText && one.code.length > 6))" class="within" aria-hidden="true">{{ one.within }}</span>
    </el-option>
    <template v-if="!searchText && shownRows.length < rows.length" #footer><span class="hint">如未列出，请输入名称查找</span></template>
  </el-select>
</template>

<style scoped>
.within { margin-left: var(--gap-2); color: var(--ink-3); font-size: 12px; }
</style>
