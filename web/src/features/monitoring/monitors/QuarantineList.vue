<script setup lang="ts">
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import DayRange from '@/ui/DayRange.vue'
import ListPage from '@/ui/ListPage.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { numberText, plainText, shortText } from '@/ui/format'
import HeldPacket from './HeldPacket.vue'
import { dismissHeld, reasonFor, releaseHeld, sayReplayed } from './quarantine'

type HeldRow = Schemas['ListQuarantineHeldRow']

const unknownLoggers = useLoad(() => get('/api/quarantine/strangers'))
const droppedPackets = useLoad(() => get('/api/quarantine/dropped'))
useLive(['packets', 'quarantine'], () => { void unknownLoggers.reload(); void droppedPackets.reload() })

async function release(rows: HeldRow[], reload: () => Promise<void>) {
  await releaseHeld({ ids: rows.map(row => row.id) }, rows.some(row => row.reason === 'time-window'))
  await reload()
}

async function dismiss(rows: HeldRow[], reload: () => Promise<void>) {
  await dismissHeld({ ids: rows.map(row => row.id) })
  await reload()
}

async function allowSuffix(suffix: string, reload: () => Promise<void>) {
  const note = await reasonFor(`放行后缀 ${suffix}`)
  if (!note) return
  const result = await perform(() => call('POST', '/api/quarantine/suffixes', { suffix, note }))
  if (result) sayReplayed(result)
  await reload()
}
</script>

<template>
  <ListPage name="quarantine" path="/api/quarantine" opens-at="held" :by-division="false" search-for="MN、数采仪、报文内容" :row-title="row => row.reasonText"
    :shows="['reasonText', 'receivedAt', 'mn', 'monitorName', 'detail', 'peer', 'state']"
    :empty="{ title: '隔离区暂无报文', detail: '校验错误、密码错误、未登记 MN 等报文不予应答，原样在此保留，处理后可重放入库。' }">
    <template #filters="{ filter }">
      <el-select v-model="filter.reason" clearable placeholder="原因" aria-label="原因" class="reason">
        <el-option value="mn-unknown" label="MN 未登记" /><el-option value="pw-wrong" label="访问密码错误" /><el-option value="crc-wrong" label="校验错误" />
        <el-option value="crc-modbus" label="Modbus 校验" /><el-option value="length-wrong" label="长度字段错误" /><el-option value="suffix-unknown" label="未知后缀" />
        <el-option value="time-window" label="数据时间越界" /><el-option value="key-lost" label="平台密钥丢失" />
        <el-option value="enrolment-refused" label="入网申请未受理" /><el-option value="unencrypted" label="应加密而未加密" />
      </el-select>
      <DayRange v-model:from="filter.from" v-model:to="filter.to" />
    </template>
    <template #above>
      <section v-if="unknownLoggers.data.value?.length" class="strangers">
        <h2 class="gap-below">未登记的数采仪（{{ unknownLoggers.data.value.length }}）</h2>
        <el-table :data="unknownLoggers.data.value" size="small" row-key="mn">
          <TableColumn v-slot="{ row }" :of="unknownLoggers.data.value" type="expand"><code class="sample">{{ plainText(row.sample) }}</code></TableColumn>
          <TableColumn v-slot="{ row }" :of="unknownLoggers.data.value" label="MN" min-width="200">{{ row.mn }}</TableColumn>
          <TableColumn v-slot="{ row }" :of="unknownLoggers.data.value" label="首次" width="160">{{ shortText(row.firstSeen) }}</TableColumn>
          <TableColumn v-slot="{ row }" :of="unknownLoggers.data.value" label="最近" width="160">{{ shortText(row.lastSeen) }}</TableColumn>
          <TableColumn v-slot="{ row }" :of="unknownLoggers.data.value" label="报文数" width="116" align="right">
            {{ numberText(row.packets) }}<small v-if="row.dropped" class="dropped">另有 {{ numberText(row.dropped) }} 条未保留</small>
          </TableColumn>
          <TableColumn v-slot="{ row }" :of="unknownLoggers.data.value" label="协议" width="112">{{ row.edition }}</TableColumn>
          <TableColumn v-slot="{ row }" :of="unknownLoggers.data.value" label="因子" min-width="180">
            <span class="code">{{ row.codes.join(' ') || '无' }}</span>
          </TableColumn>
          <TableColumn v-slot="{ row }" :of="unknownLoggers.data.value" label="说明" min-width="210">{{ row.needs }}</TableColumn>
          <TableColumn v-slot="{ row }" :of="unknownLoggers.data.value" label="办理" width="70" fixed="right">
            <router-link :to="{ path: '/monitors/new', query: { mn: row.mn } }">登记</router-link>
          </TableColumn>
        </el-table>
        <p v-if="unknownLoggers.data.value.some(one => one.dropped)" class="hint">未登记的设备每小时各保留 100 条报文，超出部分仅计数。登记后新报文全部入库。</p>
      </section>
      <p v-for="one in droppedPackets.data.value" :key="one.peer" class="fault gap-below">
        来自 {{ one.peer }} 的报文有 {{ numberText(one.packets) }} 条未保留（最近 {{ shortText(one.lastAt) }}）：无法识别 MN，或该地址一天内出现的新 MN 过多。
      </p>
    </template>
    <template #drawer="{ row, reload, close }">
      <HeldPacket :id="row.id" @release="release([row], reload).then(close)" @dismiss="dismiss([row], reload).then(close)"
        @allow="suffix => allowSuffix(suffix, reload).then(close)" />
    </template>
    <template #bulk="{ rows, reload }">
      <el-button @click="release(rows, reload)">重放</el-button>
      <el-button @click="dismiss(rows, reload)">忽略</el-button>
    </template>
  </ListPage>
</template>

<style scoped>
.strangers { margin-bottom: var(--gap-3); padding: var(--gap-3); background: var(--surface); border: 1px solid var(--line); border-radius: var(--radius); }
.sample { display: block; padding: var(--gap-2); overflow-wrap: anywhere; font-size: 12px; }
.reason { width: 140px; }
.dropped { display: block; color: var(--overdue-text); }
</style>
