<script setup lang="ts">
import type { Schemas } from '@/api/served'
import TableColumn from '@/ui/TableColumn.vue'
import { dayText, moneyText, plainText } from '@/ui/format'

defineProps<{ device: Schemas['ReadDeviceView'] }>()
</script>

<template>
  <template v-if="device.repairs.length">
    <h3>
      维修和送检
      <span v-if="device.repairFen !== null" class="hint">
        费用{{ device.repairs.some(one => one.costFen === null) ? '至少' : '合计' }} {{ moneyText(device.repairFen) }}
      </span>
    </h3>
    <el-table :data="device.repairs" size="small">
      <TableColumn v-slot="{ row }" :of="device.repairs" label="送出至取回" width="200">{{ dayText(row.sentOn) }} 至 {{ dayText(row.backOn) }}</TableColumn>
      <TableColumn v-slot="{ row }" :of="device.repairs" label="情况">{{ plainText(row.what) }}</TableColumn>
      <TableColumn v-slot="{ row }" :of="device.repairs" label="费用" width="130" align="right">
        {{ row.costFen === null ? '未知' : moneyText(row.costFen) }}
      </TableColumn>
    </el-table>
  </template>
</template>

<style scoped>
h3 { margin: var(--gap-6) 0 var(--gap-2); font-size: 16px; }
.hint { margin-left: var(--gap-2); font-weight: 400; }
</style>
