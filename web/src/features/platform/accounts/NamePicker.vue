<script setup lang="ts" generic="One extends { id: string }">
import { shallowRef } from 'vue'
import { useBusy } from '@/ui/feedback'

/** A select box that searches a long list by part of a name. */
const props = defineProps<{ id: string, find: (text: string) => Promise<readonly One[]>, label: (one: One) => string, first?: string }>()
const chosen = defineModel<One | undefined>({ required: true })
const matches = shallowRef<readonly One[]>(chosen.value ? [chosen.value] : [])
const { busy: isSearching, run } = useBusy()
let latestRequest = 0

async function search(text: string) {
  const requestNumber = ++latestRequest
  const answer = await run(() => props.find(text.trim() || (props.first ?? '')))
  if (requestNumber !== latestRequest) return
  matches.value = answer ?? []
}
</script>

<template>
  <el-select :id="id" :model-value="chosen?.id" filterable remote remote-show-suffix :remote-method="search" :loading="isSearching" placeholder="输入名称查找"
    @update:model-value="(key: string) => { chosen = matches.find(one => one.id === key) }">
    <el-option v-for="one in matches" :key="one.id" :value="one.id" :label="label(one)" />
  </el-select>
</template>
