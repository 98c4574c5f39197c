<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import ListLead from '@/ui/list/ListLead.vue'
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

function linksText({ online = 0, late = 0, silent = 0, never = 0 }: Readonly<Record<string, number>>) {
  const faults = [silent && `${silent} 台离线`, late && `${late} 台迟报`, never && `${never} 台从未上报`].filter(Boolean)
  return faults.length ? `${online + late + silent + never} 台数采仪中，${faults.join('，')}。` : online ? `${online} 台数采仪全部在线。` : ''
}
// The state has a column of its own.
const otherWarnings = (row: LinkRow) => row.warnings.filter(warning => warning !== linkWords[row.state].word).join('；')

const columns: Column<LinkRow>[] = [
  { key: 'enterpriseName', label: '企业', minWidth: 220, sort: true },
  { key: 'name', label: '数采仪', minWidth: 180, sort: true },
  { key: 'state', label: '链路', kind: 'state', words: linkWords },
  { key: 'warnings', label: '需要关注', minWidth: 176, none: '无' },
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
    <template #above="{ counts }">
      <ListLead v-if="counts && linksText(counts)" :says="linksText(counts)" :urgent="Boolean(counts.silent)" />
      <p v-if="outage" class="gateway bad" role="status">
        平台中断：自 {{ shortText(outage.since) }} 起未收到任何报文，该时段不计为企业断线。<RouterLink :to="`/outages/${outage.id}`">查看 ›</RouterLink>
      </p>
      <p v-else-if="gateway.data.value?.degraded" class="gateway bad" role="status">网关降级：{{ gateway.data.value.fault }}</p>
      <details v-else-if="gateway.data.value" class="gateway">
        <summary>网关正常</summary>
        端口 {{ gateway.data.value.port }}，连接 {{ numberText(gateway.data.value.connections) }}，本次启动以来入库
        {{ numberText(gateway.data.value.packets) }} 条、应答 {{ numberText(gateway.data.value.answers) }} 条；
        原始报文 {{ sizeText(gateway.data.value.rawBytes) }}，监测数据 {{ sizeText(gateway.data.value.readingBytes) }}
      </details>
    </template>
    <template #cell-warnings="{ row }">
      <span v-if="!otherWarnings(row)" class="none">无</span>
      <span v-else class="warned" :title="otherWarnings(row)">{{ otherWarnings(row) }}</span>
    </template>
    <template #cell-state="{ row }"><StateTag v-bind="linkWords[row.state]" /></template>
  </ListPage>
</template>

<style scoped>
.gateway { margin: 0; padding: 0 var(--gap-4) var(--gap-2); color: var(--ink-2); }
.gateway.bad { color: var(--overdue); font-weight: 600; }
.warned { color: var(--overdue); }
.none { color: var(--ink-3); }
</style>
