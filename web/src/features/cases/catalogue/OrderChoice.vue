<script setup lang="ts">
import type { Schemas } from '@/api/served'

/** Whether the article requires a penalty, allows it, or does not provide for it. */
defineProps<{ order: Schemas['Ordered'] | undefined, label: string }>()
const emit = defineEmits<{ choose: [order: Schemas['Ordered'] | undefined] }>()
</script>

<template>
  <el-radio-group :model-value="order ?? 'none'" size="small" :aria-label="label"
    @update:model-value="value => emit('choose', value === 'shall' || value === 'may' ? value : undefined)">
    <el-radio-button value="shall">应当</el-radio-button>
    <el-radio-button value="may">可以</el-radio-button>
    <el-radio-button value="none">无</el-radio-button>
  </el-radio-group>
</template>
