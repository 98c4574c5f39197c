<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import LoadState from '@/ui/LoadState.vue'
import { perform } from '@/ui/feedback'
import TableColumn from '@/ui/TableColumn.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { fullText, plainText } from '@/ui/format'
import PacketAnatomy from './PacketAnatomy.vue'
import type { InspectedPacket, PacketRow } from './packet'

/** The stored packets of one logger, newest first. Clicking a row opens the packet's breakdown. */
const props = defineProps<{ monitor: string }>()

const command = ref<number>()
const opened = ref<InspectedPacket>()
const isDrawerOpen = ref(false)
const olderRows = ref<PacketRow[]>([])
const olderDamaged = ref<Schemas['ListPacketsPacketList']['damaged']>([])
const pageCursor = ref<string | null>(null)
const load = useLoad(() => get('/api/packets', { monitor: props.monitor, command: command.value, size: 30 }))
const damagedPackets = computed(() => [...load.data.value?.damaged ?? [], ...olderDamaged.value])
const hasOlderPages = computed(() => olderRows.value.length + olderDamaged.value.length > 0)
useLive('packets', () => { if (!hasOlderPages.value) void load.reload() })
watch(command, () => { olderRows.value = []; olderDamaged.value = []; void load.reload() })
watch(() => load.data.value, data => { if (!hasOlderPages.value) pageCursor.value = data?.before ?? null })

async function loadOlder() {
  const next = await get('/api/packets', { monitor: props.monitor, command: command.value, size: 50, before: pageCursor.value ?? undefined })
  olderRows.value = [...olderRows.value, ...next.items]
  olderDamaged.value = [...olderDamaged.value, ...next.damaged]
  pageCursor.value = next.before
}
async function openPacket(row: PacketRow) {
  opened.value = await perform(() => get(`/api/packets/${row.id}`))
  isDrawerOpen.value = !!opened.value
}
const kinds = [
  { cn: 2011, word: '实时数据' },
  { cn: 2051, word: '分钟数据' },
  { cn: 2061, word: '小时数据' },
  { cn: 2031, word: '日数据' },
  { cn: 2021, word: '设施状态' },
  { cn: 3020, word: '现场端信息' },
]
</script>

<template>
  <div>
    <el-select v-model="command" clearable placeholder="全部命令" aria-label="命令" class="kind">
      <el-option v-for="kind in kinds" :key="kind.cn" :value="kind.cn" :label="`${kind.word}（${kind.cn}）`" />
    </el-select>
    <LoadState :load="load">
      <template #default="{ data }">
        <details v-if="damagedPackets.length" class="gap-below">
          <summary class="broken">另有 {{ damagedPackets.length }} 条报文已收到，但原文在磁盘上损坏，不在下表中</summary>
          <p v-for="one in damagedPackets" :key="one.id">{{ one.qn ? fullText(one.qn) : '无报文时间' }} {{ one.commandName }}（编号 {{ one.id }}）</p>
        </details>
        <p v-if="data.items.length + damagedPackets.length === 0" class="quiet">最近一天无报文。</p>
        <el-table v-else :data="[...data.items, ...olderRows]" size="small" row-class-name="clickable" @row-click="openPacket">
          <TableColumn v-slot="{ row }" :of="[...data.items, ...olderRows]" label="报文时间" width="160">{{ row.qn ? fullText(row.qn) : '无' }}</TableColumn>
          <TableColumn v-slot="{ row }" :of="[...data.items, ...olderRows]" label="到达时间" width="160">{{ fullText(row.receivedAt) }}</TableColumn>
          <TableColumn v-slot="{ row }" :of="[...data.items, ...olderRows]" label="类型" width="190">{{ row.commandName || '未知' }}</TableColumn>
          <TableColumn v-slot="{ row }" :of="[...data.items, ...olderRows]" label="标注" width="140">{{ row.marks.join('、') || '无' }}</TableColumn>
          <TableColumn v-slot="{ row }" :of="[...data.items, ...olderRows]" label="报文" min-width="360">
            <code class="line">{{ plainText(row.text) }}</code>
          </TableColumn>
        </el-table>
        <el-button v-if="pageCursor" class="more" @click="loadOlder">更早的报文</el-button>
      </template>
    </LoadState>
    <el-drawer v-model="isDrawerOpen" :title="opened?.monitorName ?? '报文'" size="62%">
      <template v-if="opened">
        <p class="quiet">
          到达 {{ opened.receivedAt ? fullText(opened.receivedAt) : '' }}，来自 {{ opened.peer }}{{ opened.marks.length ? `，${opened.marks.join('、')}` : '' }}
        </p>
        <p v-if="opened.seal?.unreadable" class="broken"
          role="alert">已于 {{ fullText(opened.seal.at) }} 存证，当前无法核对：{{ opened.seal.unreadable }}。</p>
        <p v-else-if="opened.seal" :class="opened.seal.intact ? 'quiet' : 'broken'" :role="opened.seal.intact ? undefined : 'alert'">
          {{ opened.seal.intact ? '已存证' : '存证校验不符：该批报文与存证日志中的根不一致，请通知审计管理员' }}：{{ fullText(opened.seal.at) }}，本批 {{ opened.seal.packets }} 条中的第
          {{ opened.seal.place }} 条，根 <span class="code">{{ opened.seal.root }}</span>
        </p>
        <p v-else class="quiet">尚未存证：原始报文每分钟批量进入存证日志。</p>
        <PacketAnatomy v-for="(report, index) in opened.reports" :key="index" :report="report" :text="opened.text" />
      </template>
    </el-drawer>
  </div>
</template>

<style scoped>
.kind { width: 200px; margin-bottom: var(--gap-2); }
.line { display: block; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; font-size: 12px; }
.more { margin-top: var(--gap-2); }
.quiet { color: var(--ink-2); overflow-wrap: anywhere; }
.broken { color: var(--overdue); font-weight: 600; overflow-wrap: anywhere; }
:deep(.clickable) { cursor: pointer; }
</style>
