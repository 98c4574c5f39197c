<script setup lang="ts">
import { plainText } from '@/ui/format'
import type { Thing } from './things'

/** Chooses which lines of a seizure's list are released, wholly or by an amount. Lines are counted from 1. */
defineProps<{ id: string, held: readonly Thing[] }>()
const parts = defineModel<{ line: number, amount?: number | null }[]>({ required: true })
const findPart = (line: number) => parts.value.find(part => part.line === line)
function toggleLine(line: number) {
  parts.value = findPart(line) ? parts.value.filter(part => part.line !== line) : [...parts.value, { line }].sort((one, other) => one.line - other.line)
}
</script>

<template>
  <div v-for="({ name, quantity, model }, at) in held" :key="at" class="in-row to-ends">
    <el-checkbox :id="at ? undefined : id" :model-value="Boolean(findPart(at + 1))" @change="toggleLine(at + 1)">
      {{ plainText([name, quantity, model].filter(Boolean).join(' ')) }}
    </el-checkbox>
    <el-input-number v-if="findPart(at + 1)" v-model="findPart(at + 1)!.amount" :min="0" :controls="false" placeholder="全部" :aria-label="`第${at + 1}项解除的数量`" />
  </div>
</template>
