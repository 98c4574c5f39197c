<script setup lang="ts">
import { ElMessageBox } from 'element-plus'
import { call } from '@/api/client'
import { useSession } from '@/frame/session'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { perform } from '@/ui/feedback'
import { plainText, shortText } from '@/ui/format'
import type { LinkFileView } from './link'

/** The addresses that a logger's packets come from. MN and password are sent unencrypted, so an engineer confirms which addresses belong to the logger. */
const props = defineProps<{ monitor: string, peers: LinkFileView['peers'] }>()
const emit = defineEmits<{ changed: [] }>()
const session = useSession()

async function reviewAddress(address: string, withdraw: boolean) {
  const title = withdraw ? `撤销地址 ${address}` : `核实地址 ${address}`
  const text = withdraw ? '撤销后，来自该地址的报文照常应答和入库，并标注“来源未核实”。请填写原因。' : '核实后，来自该地址的报文不再标注“来源未核实”。请填写核实方式。'
  const enteredNote = await ElMessageBox.prompt(text, title, {
    confirmButtonText: withdraw ? '撤销' : '核实', cancelButtonText: '取消', inputPattern: /\S/, inputErrorMessage: '请填写说明',
  }).then(
    answer => String((answer as { value: string }).value),
    () => undefined,
  )
  if (enteredNote === undefined) return
  await perform(() => call('POST', `/api/links/${props.monitor}/addresses${withdraw ? '/withdraw' : ''}`, { address, note: enteredNote }), withdraw ? '已撤销'
    : '已核实')
  emit('changed')
}
</script>

<template>
  <section class="gap-below">
    <h2 class="gap-below">来源地址</h2>
    <p v-if="peers.length === 0" class="quiet muted">尚未收到报文。</p>
    <el-table v-else :data="peers" size="small">
      <TableColumn v-slot="{ row }" :of="peers" label="地址" width="180">{{ row.address }}</TableColumn>
      <TableColumn v-slot="{ row }" :of="peers" label="状态" width="120">
        <StateTag v-bind="row.known ? { word: row.confirmedBy ? '已核实' : '专线', tone: 'good' } : { word: '来源未核实', tone: 'near' }" />
      </TableColumn>
      <TableColumn v-slot="{ row }" :of="peers" label="最近报文" width="170">{{ row.lastAt ? shortText(row.lastAt) : '近期无' }}</TableColumn>
      <TableColumn v-slot="{ row }" :of="peers" label="核实" min-width="240">
        {{
          row.confirmedBy
            ? `${row.confirmedBy}，${shortText(row.confirmedAt ?? '')}：${plainText(row.note)}`
            : row.known
              ? '在设置的专线网段内，无需核实'
              : '首次出现的地址：请联系运维单位核对是否为该数采仪'
        }}
      </TableColumn>
      <TableColumn v-if="session.may('manageMonitors')" v-slot="{ row }" :of="peers" label="操作" width="90">
        <el-button v-if="!row.known" link type="primary" @click="reviewAddress(row.address, false)">核实</el-button>
        <el-button v-else-if="row.confirmedBy" link type="primary" @click="reviewAddress(row.address, true)">撤销</el-button>
      </TableColumn>
    </el-table>
  </section>
</template>
