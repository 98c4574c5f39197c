<script setup lang="ts">
import { ref, watch } from 'vue'
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { perform } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { fullText, numberText, unitText } from '@/ui/format'
import PacketAnatomy from '../packets/PacketAnatomy.vue'
import type { InspectedPacket } from '../packets/packet'
import type { CellView, Question, RowView } from './series'

/** The chart's readings as table rows. Clicking a value opens the packet that contained it. */
const props = defineProps<{ question: Question }>()

const pageNumber = ref(1)
const packet = ref<InspectedPacket>()
const isDrawerOpen = ref(false)
const load = useLoad(() => get('/api/readings', { ...props.question, page: pageNumber.value, size: 50 }))
watch(() => props.question, () => { pageNumber.value = 1; void load.reload() })
watch(pageNumber, () => void load.reload())

const cellOf = (row: RowView, code: string): CellView | undefined => row.cells.find(cell => cell.code === code)
/** The cell's mean, measured or else converted. A total that arrived without a mean is not a concentration. */
const meanOf = (cell: CellView) => cell.value ?? cell.converted
async function openPacket(cell: CellView) {
  packet.value = await perform(() => get(`/api/packets/${cell.rawId}`))
  isDrawerOpen.value = !!packet.value
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <el-table :data="data.items" size="small" max-height="520" border>
        <TableColumn v-slot="{ row }" :of="data.items" label="数据时间" width="160" fixed>{{ fullText(row.at) }}</TableColumn>
        <TableColumn v-for="column in data.columns" :key="column.code" v-slot="{ row }" :of="data.items"
          :label="column.unit ? `${column.name}（${unitText(column.unit)}）` : column.name" min-width="130" align="right">
          <template v-for="(cell, only) in [cellOf(row, column.code)]" :key="only">
            <span v-if="!cell" class="missing">缺数</span>
            <span v-else-if="cell.imported" class="figure" title="导入的历史数据，无原始报文">{{ numberText(cell.value!) }}<em>导入</em></span>
            <button v-else type="button" class="as-link figure" :class="{ invalid: !cell.valid }" :title="`查看原始报文${cell.suspect ? '；数值超出物理范围，存疑' : ''}`"
              @click="openPacket(cell)">
              {{ meanOf(cell) === null ? (cell.total === null ? cell.text ?? '缺数' : '只有累计值') : numberText(meanOf(cell)!) }}<template
                v-if="cell.converted !== null && cell.value !== null"> / 折
                {{ numberText(cell.converted) }}</template>
              <em v-if="!cell.valid || cell.flagText !== 'N'">{{ cell.flagName }}</em><em v-if="cell.suspect">存疑</em>
            </button>
          </template>
        </TableColumn>
        <TableColumn v-slot="{ row }" :of="data.items" label="到达时间" width="160">{{ fullText(row.receivedAt) }}</TableColumn>
        <TableColumn v-slot="{ row }" :of="data.items" label="标注" width="110">
          {{ [row.late ? '补传' : '', row.revision ? `修订 ${row.revision} 次` : ''].filter(Boolean).join('、') || '无' }}
        </TableColumn>
      </el-table>
      <el-pagination v-model:current-page="pageNumber" class="pages" :page-size="50" :total="data.total" layout="total, prev, pager, next" />
    </template>
  </LoadState>
  <el-drawer v-model="isDrawerOpen" title="原始报文" size="62%">
    <template v-if="packet"><PacketAnatomy v-for="(report, index) in packet.reports" :key="index" :report="report" :text="packet.text" /></template>
  </el-drawer>
</template>

<style scoped>
.missing { color: var(--ink-3); }
.figure { font-variant-numeric: tabular-nums; color: var(--ink); }
.invalid { color: var(--ink-3); }
em { font-style: normal; margin-left: 4px; color: var(--near); font-size: 12px; }
.pages { margin-top: var(--gap-2); }
</style>
