<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { get } from '@/api/client'
import type { EntityDetails, Schemas } from '@/api/served'
import { words } from '@/api/words'
import { usePage } from '@/frame/usePage'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import LoadState from '@/ui/LoadState.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText, shortText, stretchText } from '@/ui/format'
import RelayFigures from './RelayFigures.vue'
import RelayForm from './RelayForm.vue'

const id = usePage().param('id')
const queue = useLoad(() => get(`/api/relays/${id}/queue`))
useLive('relays', () => void queue.reload(), 2000)
const editedRelay = shallowRef<EntityDetails<Schemas['ReadRelaysRow']>>()
const isFormOpen = ref(false)
const summariseMns = (mns: readonly string[]) => (mns.length > 3 ? `${mns.slice(0, 3).join('、')} 等${mns.length}个` : mns.join('、'))
</script>

<template>
  <div>
    <WorkflowPage :path="`/api/relays/${id}`" topic="relays" :title="relay => relay.name" :state="relay => words.RelayState[relay.state]"
      :facts="relay => [
        ['地址', `${relay.address}:${relay.port}`], ['连接', relay.perMonitor ? '每个 MN 一条' : '共用一条'], ['命令', relay.choice.commands.join('、')],
        ['应答', `等待${relay.answerSeconds}秒，重发${relay.resends}次`], ['只转发', summariseMns(relay.choice.only)], ['不转发', summariseMns(relay.choice.except)],
      ]" :own-forms="['change']" @act="(_, file) => { editedRelay = file; isFormOpen = true }">
      <template #default="{ thing }">
        <LoadState :load="queue">
          <template #default="{ data }">
            <RelayFigures :figures="data.figures" :running="thing.state === 'running'" />
            <p v-if="data.resending" role="status">正在补发 {{ stretchText(data.resending.from, data.resending.until) }} 的报文。</p>
            <template v-if="data.held.length">
              <h3 class="subheading">单独排队的监控点</h3>
              <p class="hint">这些监控点的报文尚未得到应答，或正在补发，不影响其他监控点。如长期不减少，通常是平台未登记该 MN。</p>
              <el-table :data="data.held" size="small">
                <TableColumn v-slot="{ row }" :of="data.held" label="MN" width="240">{{ row.mn }}</TableColumn>
                <TableColumn v-slot="{ row }" :of="data.held" label="监控点">{{ plainText(row.name) || '无' }}</TableColumn>
                <TableColumn v-slot="{ row }" :of="data.held" label="待发（条）" width="100" align="right">{{ row.packets }}</TableColumn>
              </el-table>
            </template>
            <h3 class="subheading">最近的故障</h3>
            <el-table :data="data.faults" size="small" empty-text="暂无故障">
              <TableColumn v-slot="{ row }" :of="data.faults" label="最近一次" width="160">{{ shortText(row.at) }}</TableColumn>
              <TableColumn v-slot="{ row }" :of="data.faults" label="情况">{{ plainText(row.words) }}</TableColumn>
              <TableColumn v-slot="{ row }" :of="data.faults" label="次数" width="80" align="right">{{ row.times }}</TableColumn>
            </el-table>
          </template>
        </LoadState>
      </template>
    </WorkflowPage>
    <RelayForm v-model:open="isFormOpen" :file="editedRelay" />
  </div>
</template>
