<script setup lang="ts">
import { words } from '@/api/words'
import type { Question } from './question'

const shape = defineModel<Question['shape']>({ required: true })
</script>

<template>
  <el-radio-group v-model="shape" aria-label="图形">
    <el-radio-button v-for="({ word }, key) in words.AnalysisShape" :key="key" :value="key">{{ word }}</el-radio-button>
  </el-radio-group>
</template>
