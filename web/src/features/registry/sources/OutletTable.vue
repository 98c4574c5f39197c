<script setup lang="ts">
import TableColumn from '@/ui/TableColumn.vue'
import { factText, plainText } from '@/ui/format'
import { mediumWord, type Outlet } from './source'

defineProps<{ outlets: readonly Outlet[], editable: boolean }>()
const emit = defineEmits<{ edit: [outlet: Outlet] }>()
</script>

<template>
  <p v-if="outlets.length === 0" class="hint">尚未登记排放口。登记后方可绑定监测设备、登记因子与限值。</p>
  <el-table v-else :data="[...outlets]" row-key="id" size="small">
    <TableColumn v-slot="{ row }" :of="outlets" label="编号" width="84"><span class="code">{{ row.code }}</span></TableColumn>
    <TableColumn v-slot="{ row }" :of="outlets" label="名称" min-width="150">{{ plainText(row.name) }}<small v-if="row.closed">（已关闭）</small></TableColumn>
    <TableColumn v-slot="{ row }" :of="outlets" label="介质" width="64">{{ mediumWord[row.medium] }}</TableColumn>
    <TableColumn v-slot="{ row }" :of="outlets" label="基准氧（%）" width="98" align="right">{{ row.referenceOxygen ?? '不折算' }}</TableColumn>
    <TableColumn v-slot="{ row }" :of="outlets" label="建成日期" width="124">{{ factText(row.builtOn ?? '未登记') }}</TableColumn>
    <TableColumn v-slot="{ row }" :of="outlets" label="执行标准" min-width="170">
      {{ row.standards[0] ? `${row.standards[0].standardNo} ${row.standards[0].category}` : '未登记' }}
    </TableColumn>
    <TableColumn v-if="editable" v-slot="{ row }" :of="outlets" label="操作" width="60" class-name="no-print">
      <button type="button" class="as-link" @click="emit('edit', row)">修改</button>
    </TableColumn>
  </el-table>
</template>
