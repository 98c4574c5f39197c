<script setup lang="ts">
import { words } from '@/api/words'
import type { Further } from './cause'

/** A condition in the article's words, and whether officers have to prove it as an aggravation. */
defineProps<{ label: string }>()
const condition = defineModel<Pick<Further, 'if' | 'when'>>({ required: true })
</script>

<template>
  <el-select v-model="condition.if" size="small" clearable :value-on-clear="null" placeholder="不是加重情形" :aria-label="`${label}的加重情形`">
    <el-option v-for="(kind, key) in words.Aggravation" :key="key" :value="key" :label="kind.word" />
  </el-select>
  <el-input v-model="condition.when" size="small" maxlength="300" placeholder="条件原文（选填）" :aria-label="`${label}的条件`" />
</template>
