<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import StateTag from '@/ui/StateTag.vue'
import type { Column } from '@/ui/list/columns'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { numberText, shortText, sizeText } from '@/ui/format'
import { clockText, linkWords, monitorWords, type LinkRow } from './link'

const readsGateway = useSession().may('readSettings')
const gateway = useLoad(() => get('/api/gateway'), readsGateway)
useLive('packets', () => { if (readsGateway) void gateway.reload() })
const outages = useLoad(() => get('/api/outages', { size: 1 }))
useLive('outages', () => void outages.reload())
const outage = computed(() => outages.data.value?.items.find(one => one.state === 'ours' && !one.endedAt))

const columns: Column<LinkRow>[] = [
  { key: 'name', label: '数采仪', minWidth: 180, sort: true },
  { key: 'state', label: '链路', kind: 'state', words: linkWords },
  { key: 'warnings', label: '需要关注', minWidth: 176, none: '无' },
  { key: 'enterpriseName', label: '企业', minWidth: 196, sort: true },
  { key: 'outlets', label: '排放口', minWidth: 124, none: '未绑定' },
  { key: 'lastPacketAt', label: '最近报文', kind: 'time', sort: true, none: '从未上报' },
  { key: 'lastCommandName', label: '报文类型', minWidth: 144, none: '无' },
  { key: 'clockSeconds', label: '时钟', width: 112, sort: true, text: row => clockText(row.clockSeconds), none: '未知' },
  { key: 'packets', label: '报文数', kind: 'number', sort: true },
  { key: 'refused', label: '未应答', kind: 'number', sort: true },
  { key: 'monitorState', label: '登记状态', kind: 'state', words: monitorWords, hidden: true },
  { key: 'mn', label: 'MN', minWidth: 220, hidden: true },
]
</script>

<template>
  <ListPage name="links" path="/api/links" topic="packets" :columns="columns" search-for="数采仪、企业、MN"
    :states="[
      { key: 'warned', word: '需要关注' },
      { key: 'online', word: '在线' },
      { key: 'late', word: '迟报' },
      { key: 'silent', word: '离线' },
      { key: 'never', word: '从未上报' }
    ]"
    :row-path="row => `/links/${row.id}`" :empty="{ title: '尚未登记数采仪', detail: '在“一源一档”中为企业登记数采仪后，在此显示其链路。未经登记即上报的数采仪在隔离区。', from: '/sources' }">
    <template #actions><RouterLink to="/links/silences">断线记录 ›</RouterLink></template>
    <template #above>
      <p v-if="outage" class="gateway bad" role="status">
        平台中断：自 {{ shortText(outage.since) }} 起未收到任何报文，该时段不计为企业断线。<RouterLink :to="`/outages/${outage.id}`">查看 ›</RouterLink>
      </p>
      <p v-else-if="gateway.data.value" class="gateway" :class="{ bad: gateway.data.value.degraded }" role="status">
        <template v-if="gateway.data.value.degraded">网关降级：{{ gateway.data.value.fault }}</template>
        <template v-else>网关正常，端口 {{ gateway.data.value.port }}，连接 {{ numberText(gateway.data.value.connections) }}，本次启动以来入库
          {{ numberText(gateway.data.value.packets) }} 条、应答 {{ numberText(gateway.data.value.answers) }} 条；
          原始报文 {{ sizeText(gateway.data.value.rawBytes) }}，监测数据 {{ sizeText(gateway.data.value.readingBytes) }}</template>
      </p>
    </template>
    <template #cell-warnings="{ row }">
      <span v-if="row.warnings.length === 0" class="none">无</span>
      <span v-else class="warned" :title="row.warnings.join('；')">{{ row.warnings.join('；') }}</span>
    </template>
    <template #cell-state="{ row }"><StateTag v-bind="linkWords[row.state]" /></template>
  </ListPage>
</template>

<style scoped>
.gateway { margin: 0; padding: var(--gap-2) var(--gap-3); color: var(--ink-2); }
.gateway.bad { color: var(--overdue); font-weight: 600; }
.warned { color: var(--overdue); }
.none { color: var(--ink-3); }
</style>
