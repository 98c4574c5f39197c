<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { get } from '@/api/client'
import { usePage } from '@/frame/usePage'
import { useSession } from '@/frame/session'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { numberText, shortText } from '@/ui/format'
import PacketTable from '../packets/PacketTable.vue'
import BackfillOfMonitor from '../rates/BackfillOfMonitor.vue'
import CommandDesk from './CommandDesk.vue'
import LinkAddresses from './LinkAddresses.vue'
import LinkKey from './LinkKey.vue'
import { clockText, linkWords } from './link'

const session = useSession()
const title = ref<string>()
const page = usePage(() => title.value)
const id = page.param('id')
const load = useLoad(() => get(`/api/links/${id}`))
useLive('packets', () => void load.reload())
watch(load.data, data => { title.value = data?.link.name })
const offText = (seconds: number | null) => `当时${clockText(seconds) ?? '偏差未知'}`
const issues = computed(() => [
  ...(load.data.value?.refusals ?? []).map(one => ({ ...one, refused: true })),
  ...(load.data.value?.findings ?? []).map(one => ({ ...one, refused: false })),
])
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <header class="head">
        <h1>{{ data.link.name }}</h1>
        <StateTag v-bind="linkWords[data.link.state]" />
        <span class="code">{{ data.link.mn }}</span>
        <span class="grow" />
        <router-link :to="`/readings?monitor=${id}`">查看监测数据</router-link>
      </header>
      <p v-for="warning in data.link.warnings" :key="warning" class="warning" role="alert">{{ warning }}</p>
      <dl class="facts outlined">
        <dt>企业</dt>
        <dd>{{ data.link.enterpriseName }}</dd>
        <dt>排放口</dt>
        <dd>{{ data.link.outlets || '未绑定' }}</dd>
        <dt>协议</dt>
        <dd>{{ data.edition }}</dd>
        <dt>当前连接</dt>
        <dd>{{ data.link.connections === 0 ? '未连接' : `${data.link.connections} 条` }}</dd>
        <dt>最近报文</dt>
        <dd>{{ data.link.lastPacketAt ? `${shortText(data.link.lastPacketAt)} ${data.link.lastCommandName}` : '从未上报' }}</dd>
        <dt>时钟</dt>
        <dd>{{ clockText(data.link.clockSeconds) ?? '未知' }}</dd>
        <dt>上次校时</dt>
        <dd>
          {{ data.clockSet ? `${shortText(data.clockSet.at)}，${offText(data.clockSet.offSeconds)}（${data.clockSet.by}）` : '没有记录' }}
          <p v-if="data.clockTried" class="failed">
            {{ shortText(data.clockTried.at) }} 校时未成功，{{ offText(data.clockTried.offSeconds) }}：{{ data.clockTried.outcome }}
          </p>
        </dd>
        <dt class="first">加密密钥</dt>
        <dd class="wide"><LinkKey :monitor="id" /></dd>
        <dt>报文数</dt>
        <dd class="wide">{{ data.commands.map(one => `${one.name} ${numberText(one.packets)}`).join('，') || '0' }}</dd>
      </dl>
      <section>
        <h2 class="gap-below">问题与发现</h2>
        <p v-if="issues.length === 0" class="quiet muted">{{ data.link.warnings.length ? '除上方的提示外，' : '' }}未发现问题。</p>
        <el-table v-else :data="issues" size="small">
          <TableColumn v-slot="{ row }" :of="issues" label="级别" width="90">
            <StateTag v-bind="row.refused ? { word: '未应答', tone: 'bad' } : { word: '已兼容处理', tone: 'near' }" />
          </TableColumn>
          <TableColumn v-slot="{ row }" :of="issues" label="问题" min-width="220"><span :title="row.code">{{ row.text }}</span></TableColumn>
          <TableColumn v-slot="{ row }" :of="issues" label="处理办法" min-width="260">{{ row.cure }}</TableColumn>
          <TableColumn v-slot="{ row }" :of="issues" label="次数" width="90" align="right">{{ row.times }}</TableColumn>
          <TableColumn v-slot="{ row }" :of="issues" label="最近一次" width="160">{{ shortText(row.lastAt) }}</TableColumn>
        </el-table>
      </section>
      <LinkAddresses :monitor="id" :peers="data.peers" @changed="load.reload" />
      <CommandDesk v-if="session.may('sendCommands')" :monitor="id" :connected="data.link.connections > 0" />
      <BackfillOfMonitor :monitor="id" />
      <section>
        <h2 class="gap-below">最近报文</h2>
        <PacketTable :monitor="id" />
      </section>
    </template>
  </LoadState>
</template>

<style scoped>
.head { display: flex; align-items: center; gap: var(--gap-3); margin-bottom: var(--gap-3); }
.warning { margin: 0 0 var(--gap-2); color: var(--overdue); font-weight: 600; }
.facts { display: grid; grid-template-columns: 90px 1fr 90px 1fr; gap: 8px 12px; margin: 0 0 var(--gap-4); padding: var(--gap-3); }
.first { grid-column: 1; }
.wide { grid-column: 2 / -1; }
section { margin-bottom: var(--gap-4); }
.failed { margin: 4px 0 0; color: var(--overdue-text); }
</style>
