<script setup lang="ts">
import { watch } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import UnfitValues from '@/features/matters/inspections/UnfitValues.vue'
import Code from '@/field/ui/Code.vue'
import { useSession } from '@/frame/session'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText, shortText } from '@/ui/format'

/** Shows whether a device's measurements are valid: its calibration certificates, the values measured when no certificate applied, and the label that shows its
 * status on site. */
const props = defineProps<{ device: Schemas['ReadDeviceView'] }>()
const session = useSession()
const { data: todayStatus, reload } = useLoad(() => get(`/api/equipment/${props.device.id}/today`))
const { data: unfitValues, problem, reload: reloadUnfit } = useLoad(async () =>
  (props.device.needsCalibration && session.may('readClues') ? get(`/api/equipment/${props.device.id}/unfit-values`) : undefined))
watch(() => props.device, () => void Promise.all([reload(), reloadUnfit()]))
</script>

<template>
  <div class="parts">
    <section>
      <h2>检定 <StateTag v-if="todayStatus" v-bind="words.CalibrationStanding[todayStatus.calibration]" /></h2>
      <el-table v-if="device.calibrations.length" :data="device.calibrations" size="small">
        <TableColumn v-slot="{ row }" :of="device.calibrations" label="证书编号" min-width="150">
          {{ plainText(row.certificate) }}
          <a v-for="(file, at) in row.files" :key="file.id" class="scan" :href="`/api/equipment/${device.id}/files/${file.id}`"
            :download="file.name">扫描件{{ at + 1 }}</a>
          <p v-if="row.withdrawnFor" class="hint">已撤销：{{ plainText(row.withdrawnFor) }}</p>
        </TableColumn>
        <TableColumn v-slot="{ row }" :of="device.calibrations" label="检定机构" min-width="140">{{ plainText(row.body) || '未填' }}</TableColumn>
        <TableColumn v-slot="{ row }" :of="device.calibrations" label="有效期" min-width="190">
          <component :is="row.withdrawnFor ? 's' : 'span'">{{ dayText(row.on) }} 至 {{ dayText(row.until) }}</component>
        </TableColumn>
      </el-table>
      <p v-else class="hint">{{ device.needsCalibration ? '暂无检定记录：登记前不能借出，测得的数值不能作为证据。' : '该装备登记为无需检定。' }}</p>
      <p v-if="problem" class="hint">未能查找受影响的测量值：{{ problem.title }}</p>
      <UnfitValues v-else-if="unfitValues?.length" :values="unfitValues" named />
      <p v-else-if="unfitValues" class="hint">近一年的笔录中，未查到该装备在检定失效期间的测量值。</p>
    </section>
    <aside v-if="todayStatus">
      <a :href="todayStatus.address" target="_blank" rel="noopener" aria-label="打开扫码档案页"><Code :text="todayStatus.address" label="装备的二维码" /></a>
      <p>扫码 <b>{{ todayStatus.scans }}</b> 次</p>
      <p v-if="todayStatus.lastScanAt" class="hint">最近 {{ shortText(todayStatus.lastScanAt) }}</p>
      <RouterLink v-if="session.may('keepEquipment')" :to="{ path: '/equipment/labels', query: { ids: device.id } }">打印标签</RouterLink>
    </aside>
  </div>
</template>

<style scoped>
.parts { display: flex; flex-wrap: wrap; gap: var(--gap-4); margin-top: var(--gap-6); }
section { display: flex; flex: 1; flex-direction: column; gap: var(--gap-2); min-width: 260px; }
aside { width: 140px; text-align: center; }
.scan { margin-left: var(--gap-2); }
</style>
