<script setup lang="ts">
import MomentPicker from '@/ui/MomentPicker.vue'
import { isoText } from '@/ui/format'
/** Input for a time during today's visit: one tap sets the current time, or the user picks a time. */
defineProps<{ id?: string, verb?: string }>()
const value = defineModel<string | null | undefined>({ required: true })
const setToNow = () => { value.value = isoText(Math.floor(Date.now() / 1000) * 1000) }
</script>

<template>
  <div class="now-picker in-row">
    <el-button size="large" :type="value ? 'default' : 'primary'" @click="setToNow">{{ value ? '改为现在' : verb ?? '现在' }}</el-button>
    <MomentPicker :id="id" v-model="value" placeholder="或选择时间" :clearable="false" />
  </div>
</template>

<style scoped>
.now-picker .el-button, .now-picker :deep(.el-date-editor) { height: 44px; } .now-picker :deep(.el-date-editor) { width: 190px; }
</style>
