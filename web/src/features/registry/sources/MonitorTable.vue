<script setup lang="ts">
import { ref } from 'vue'
import { call } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import FormDrawer from '@/ui/FormDrawer.vue'
import FormField from '@/ui/FormField.vue'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { showSuccess } from '@/ui/feedback'
import { plainText, today } from '@/ui/format'
import BindingEdit from './BindingEdit.vue'
import { days, editionWord, monitorStates, savedText, type Monitor, type Source } from './source'

const props = defineProps<{ source: Source, editable: boolean }>()
const emit = defineEmits<{ edit: [monitor: Monitor], changed: [] }>()
const monitorToBind = ref<Monitor>()

const isEndOpen = ref(false)
const endForm = ref({ monitorId: '', id: '', until: '', version: 0 })
function openEndDialog(monitor: Monitor, one: Monitor['bindings'][number]) {
  endForm.value = { monitorId: monitor.id, id: one.id, until: one.until ?? today(), version: monitor.version }
  isEndOpen.value = true
}
async function saveEnd() {
  const { monitorId, id, until, version } = endForm.value
  const saved = await call('POST', `/api/monitors/${monitorId}/bindings/${id}/end`, { until, version })
  showSuccess(savedText(saved, '已保存终止日期'))
}

function onBound() {
  monitorToBind.value = undefined
  emit('changed')
}
const mayBind = () => props.source.outlets.some(outlet => !outlet.closed)
</script>

<template>
  <p v-if="source.monitors.length === 0" class="hint">尚未登记监测设备。未登记的设备发来的报文只进隔离区，不形成数据。</p>
  <el-table v-else :data="[...source.monitors]" row-key="id" size="small">
    <TableColumn v-slot="{ row }" :of="source.monitors" label="设备标识（MN）" min-width="205"><span class="code">{{ row.mn }}</span></TableColumn>
    <TableColumn v-slot="{ row }" :of="source.monitors" label="名称" min-width="90">{{ plainText(row.name) }}</TableColumn>
    <TableColumn v-slot="{ row }" :of="source.monitors" label="状态" width="72"><StateTag v-bind="monitorStates[row.state]!" /></TableColumn>
    <TableColumn v-slot="{ row }" :of="source.monitors" label="协议" width="112">{{ editionWord[row.edition] }}</TableColumn>
    <TableColumn v-slot="{ row }" :of="source.monitors" label="代表的排放口" min-width="180">
      <p v-for="one in row.bindings" :key="one.id" class="bound">
        <span class="code">{{ one.outletCode }}</span> {{ days(one.from, one.until) }}<small v-if="!one.record">（备用）</small>
        <el-button v-if="editable" size="small" class="no-print" @click="openEndDialog(row, one)">{{ one.until ? '更正终止日期' : '终止绑定' }}</el-button>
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
  <FormDrawer v-slot="{ close }" :model-value="monitorToBind !== undefined" title="绑定排放口" @update:model-value="monitorToBind = undefined">
    <BindingEdit v-if="monitorToBind" :monitor="monitorToBind" :outlets="source.outlets" @saved="onBound" @cancel="close" />
  </FormDrawer>
  <ActionDialog v-model="endForm" v-model:open="isEndOpen" title="终止绑定" verb="保存" next="指定了接替设备的，它自次日起代表该排放口。" :save="saveEnd" @done="emit('changed')">
    <FormField v-slot="{ id }" field="until" label="终止日期" required hint="该设备代表排放口的最后一天，可以是过去的日期。">
      <el-date-picker :id="id" v-model="endForm.until" value-format="YYYY-MM-DD" :clearable="false" />
    </FormField>
  </ActionDialog>
</template>

<style scoped>
.bound .el-button { margin-left: var(--gap-2); }
.bound { margin: 0; }
</style>
