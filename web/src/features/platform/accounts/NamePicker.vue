<script setup lang="ts" generic="One extends { id: string }">
import { ref, shallowRef } from 'vue'
import { perform } from '@/ui/feedback'

/** Chooses one of many by a part of its name. */
const props = defineProps<{ id: string, find: (text: string) => Promise<readonly One[]>, label: (one: One) => string, first?: string }>()
const chosen = defineModel<One | undefined>({ required: true })
const found = shallowRef<readonly One[]>(chosen.value ? [chosen.value] : [])
const looking = ref(false)
let turn = 0

async function look(text: string) {
  const mine = ++turn
  looking.value = true
  const answer = await perform(() => props.find(text.trim() || (props.first ?? '')))
  if (mine !== turn) return
  found.value = answer ?? []
  looking.value = false
}
</script>

<template>
  <el-select :id="id" :model-value="chosen?.id" filterable remote remote-show-suffix :remote-method="look" :loading="looking" placeholder="输入名称查找"
    @update:model-value="(key: string) => { chosen = found.find(one => one.id === key) }">
    <el-option v-for="one in found" :key="one.id" :value="one.id" :label="label(one)" />
  </el-select>
</template>
