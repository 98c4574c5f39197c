<script setup lang="ts">
import { usePeople } from './usePeople'

/** Chooses a colleague, or several, and holds their ids. */
defineProps<{ id: string, multiple?: boolean }>()
const chosen = defineModel<string | string[]>({ required: true })
const people = usePeople()
</script>

<template>
  <el-select :id="id" v-model="chosen" filterable :multiple="multiple" placeholder="选择人员">
    <el-option v-for="one in people" :key="one.id" :value="one.id" :label="`${one.name}（${one.organisation} ${one.jobTitle}）`" />
  </el-select>
</template>
