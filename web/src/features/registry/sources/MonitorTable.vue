<script setup lang="ts">
import { ref } from 'vue'
import type { Schemas } from '@/api/served'
import RequestForm from '@/ui/RequestForm.vue'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { showSuccess } from '@/ui/feedback'
import { plainText, today } from '@/ui/format'
import type { FieldOverrides } from '@/ui/formOptions'
import { days, editionWord, monitorStates, savedText, type Monitor, type Source } from './source'

const props = defineProps<{ source: Source, editable: boolean }>()
const emit = defineEmits<{ edit: [monitor: Monitor], changed: [] }>()
const monitorToBind = ref<Monitor>()
const bindingToEnd = ref<{ monitor: Monitor, binding: Monitor['bindings'][number] }>()

function fitBinding(): FieldOverrides {
  const outlets = props.source.outlets.filter(one => !one.closed && one.medium === monitorToBind.value?.medium)
  return {
    outletId: { choices: Object.fromEntries(outlets.map(outlet => [outlet.id, `${outlet.code} ${plainText(outlet.name)}`])) },
    record: { kind: 'radio', choices: { main: '主用（以其数据为准）', spare: '备用（主用设备缺数时采用）' } },
  }
}

function onEnded(answer: unknown) {
  showSuccess(savedText(answer as Schemas['Saved'], '已保存终止日期'))
  emit('changed')
}
const mayBind = () => props.source.outlets.some(outlet => !outlet.closed)
</script>

<template>
  <p v-if="source.monitors.length === 0" class="hint">尚未登记监测设备。未登记的设备发来的报文仅进入隔离区，不形成数据。</p>
  <el-table v-else :data="[...source.monitors]" row-key="id" size="small">
    <TableColumn v-slot="{ row }" :of="source.monitors" label="设备标识（MN）" min-width="205"><span class="code">{{ row.mn }}</span></TableColumn>
    <TableColumn v-slot="{ row }" :of="source.monitors" label="名称" min-width="90">{{ plainText(row.name) }}</TableColumn>
    <TableColumn v-slot="{ row }" :of="source.monitors" label="状态" width="72"><StateTag v-bind="monitorStates[row.state]!" /></TableColumn>
    <TableColumn v-slot="{ row }" :of="source.monitors" label="协议" width="112">{{ editionWord[row.edition] }}</TableColumn>
    <TableColumn v-slot="{ row }" :of="source.monitors" label="代表的排放口" min-width="180">
      <p v-for="one in row.bindings" :key="one.id" class="bound">
        <span class="code">{{ one.outletCode }}</span> {{ days(one.from, one.until) }}<small v-if="!one.record">（备用）</small>
        <el-button v-if="editable" size="small" class="no-print" @click="bindingToEnd = { monitor: row, binding: one }">
          {{ one.until ? '更正终止日期' : '终止绑定' }}
        </el-button>
      </p>
      <span v-if="row.bindings.length === 0" class="hint">未绑定</span>
    </TableColumn>
    <TableColumn v-if="editable" v-slot="{ row }" :of="source.monitors" label="操作" width="96" class-name="no-print">
      <button type="button" class="as-link" @click="emit('edit', row)">修改</button>　<button v-if="mayBind()" type="button" class="as-link"
        @click="monitorToBind = row">
        绑定
      </button>
    </TableColumn>
  </el-table>
  <RequestForm v-if="monitorToBind" open :path="`/api/monitors/${monitorToBind.id}/bindings`" title="绑定排放口" verb="绑定"
    next="自起始日期起，该设备的数据记在此排放口名下。" :initial="{ record: 'main', from: today() }" :overrides="fitBinding" :order="['outletId', 'from', 'until']"
    :more="({ record }) => ({ record: record === 'main' })" :extra-body="{ codes: [], version: monitorToBind.version }" @update:open="monitorToBind = undefined"
    @done="emit('changed')" />
  <RequestForm v-if="bindingToEnd" open :path="`/api/monitors/${bindingToEnd.monitor.id}/bindings/${bindingToEnd.binding.id}/end`" title="终止绑定" verb="保存"
    next="如已指定接替设备，自次日起该排放口采用接替设备的数据。" :initial="{ until: bindingToEnd.binding.until ?? today() }" :extra-body="{ version: bindingToEnd.monitor.version }"
    @update:open="bindingToEnd = undefined" @done="onEnded" />
</template>

<style scoped>
.bound .el-button { margin-left: var(--gap-2); }
.bound { margin: 0; }
</style>
