<script setup lang="ts" generic="Row">
/** A column of a table inside a page. `of` takes the table's rows only to type the cell slot, which the library's own column leaves untyped. */
defineProps<{ of: readonly Row[], label?: string }>()
defineSlots<{ default: (props: { row: Row }) => unknown }>()
</script>

<template>
  <el-table-column :label="label">
    <!-- The library tries each column out with an empty row of index -1. -->
    <template #default="{ row, $index }"><slot v-if="$index >= 0" :row="row" /></template>
  </el-table-column>
</template>
