<script setup lang="ts">
import type { Schemas } from '@/api/served'
import TableColumn from '@/ui/TableColumn.vue'
import { plainText } from '@/ui/format'

/** The columns of a form: where each comes from, and what the platform demands of it. */
const props = defineProps<{ form: Pick<Schemas['UpwardForm'], 'columns' | 'knownBy'> }>()
const demandsOf = (column: Schemas['UpwardColumn']) => [
  column.name === props.form.knownBy && '回执标识',
  column.required && '必填',
  column.most && `最多${column.most}个字`,
  column.pattern && '核对格式',
  column.codes && Object.entries(column.codes).map(([word, code]) => `${word}=${code}`).join('、'),
].filter(Boolean).join('；') || '无'
</script>

<template>
  <el-table :data="form.columns" size="small">
    <TableColumn v-slot="{ row }" :of="form.columns" label="列名">{{ plainText(row.name) }}</TableColumn>
    <TableColumn v-slot="{ row }" :of="form.columns" label="取自">{{ row.field ?? (row.text ? `固定为“${plainText(row.text)}”` : '逐条补填') }}</TableColumn>
    <TableColumn v-slot="{ row }" :of="form.columns" label="要求">{{ plainText(demandsOf(row)) }}</TableColumn>
  </el-table>
</template>
