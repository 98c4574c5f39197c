<script setup lang="ts" generic="Row">
import { Download, Grid, Printer, Refresh } from '@element-plus/icons-vue'
import { computed } from 'vue'
import { useBusy } from '../feedback'
import type { Column } from './columns'

const props = defineProps<{
  columns: Column<Row>[]
  total: number
  save: (format: 'xlsx' | 'csv', onlyShown: boolean) => Promise<void>
  print: () => Promise<void>
}>()
const emit = defineEmits<{ reload: [], restore: [] }>()
const shown = defineModel<string[]>('shown', { required: true })
const density = defineModel<'default' | 'small'>('density', { required: true })
const [{ busy: saving, run: runSaving }, { busy: printing, run: runPrinting }] = [useBusy(), useBusy()]

// The first column names the row and is always shown.
const choices = computed(() => props.columns.slice(1))

const exportAs = (choice: 'xlsx' | 'csv' | 'shown') => runSaving(() => props.save(choice === 'csv' ? 'csv' : 'xlsx', choice === 'shown'))

function restore() {
  emit('restore')
  density.value = 'default'
}
</script>

<template>
  <el-dropdown trigger="click" @command="exportAs">
    <el-button :icon="Download" :loading="saving" :disabled="total === 0">导出</el-button>
    <template #dropdown>
      <el-dropdown-menu>
        <el-dropdown-item command="xlsx">Excel 表（全部列，共 {{ total }} 行）</el-dropdown-item>
        <el-dropdown-item command="csv">纯文本表格（全部列，共 {{ total }} 行）</el-dropdown-item>
        <el-dropdown-item command="shown" divided>仅导出当前显示的列</el-dropdown-item>
      </el-dropdown-menu>
    </template>
  </el-dropdown>
  <el-button :icon="Printer" aria-label="打印" title="打印" :loading="printing" :disabled="total === 0" @click="runPrinting(print)" />
  <el-button :icon="Refresh" aria-label="刷新" title="刷新" @click="emit('reload')" />
  <el-popover trigger="click" :width="220" placement="bottom-end">
    <template #reference><el-button :icon="Grid" aria-label="列与行距" title="列与行距" /></template>
    <el-radio-group aria-label="行距" v-model="density" size="small" class="density">
      <el-radio-button value="default">宽松</el-radio-button><el-radio-button value="small">紧凑</el-radio-button>
    </el-radio-group>
    <el-checkbox-group v-model="shown" aria-label="显示的列" class="choices">
      <el-checkbox v-for="column in choices" :key="column.key" :value="column.key">{{ column.label }}</el-checkbox>
    </el-checkbox-group>
    <button type="button" class="as-link" @click="restore">恢复默认</button>
  </el-popover>
</template>

<style scoped>
.choices { display: flex; flex-direction: column; max-height: 50vh; margin: var(--gap-2) 0; overflow-y: auto; }
.choices :deep(.el-checkbox) { height: 28px; margin-right: 0; }
</style>
