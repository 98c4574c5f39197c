<script setup lang="ts">
import { computed } from 'vue'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { plainText } from '@/ui/format'
import { editionWords, severityWords, type InspectionReport } from './packet'

/** A field-by-field breakdown of a packet, with each fault beside its field. */
const props = defineProps<{ report: InspectionReport, text?: string }>()
const isCrcRight = computed(() => props.report.crcSaid?.toUpperCase() === props.report.crcComputed.toUpperCase())
const crcWord = computed(() => isCrcRight.value ? `${props.report.crcSaid}，正确`
  : props.report.crcSaid?.toUpperCase() === props.report.crcModbus.toUpperCase() ? `${props.report.crcSaid}，是 Modbus 算法；按附录 A 应为 ${props.report.crcComputed}`
    : `${props.report.crcSaid ?? '无法识别'}，应为 ${props.report.crcComputed}`)
const lengthWord = computed(() => props.report.lengthSaid === props.report.lengthCounted ? `${props.report.lengthCounted} 字节，正确`
  : `写为 ${props.report.lengthSaid ?? '无法识别'}，实际 ${props.report.lengthCounted} 字节`)
</script>

<template>
  <article class="anatomy gap-below">
    <p class="in-row-wide gap-below">
      <StateTag v-bind="
          report.refusal ? { word: '拒收', tone: 'bad' } : report.findings.length ? { word: '可收，有发现', tone: 'near' } : { word: '合格', tone: 'good' }
        " />
      <span>{{ report.commandName ?? '未知命令' }} <span class="code">{{ report.command || '' }}</span></span>
      <span>{{ editionWords[report.version ?? 'auto'] }}</span>
      <span>{{ report.answerDue ? `需应答 ${report.answerDue}` : '无需应答' }}</span>
      <span :class="{ wrong: !isCrcRight }">校验 {{ crcWord }}</span>
      <span :class="{ wrong: report.lengthSaid !== report.lengthCounted }">长度 {{ lengthWord }}</span>
      <span v-if="report.wasEncrypted">已解密</span>
    </p>
    <p v-if="report.mended?.length" class="muted gap-below">{{ report.mended.join('；') }}。以下按整理后的报文检查。</p>
    <code v-if="text" class="raw">{{ plainText(text) }}</code>
    <ul v-if="report.findings.length" class="findings">
      <li v-for="finding in report.findings" :key="`${finding.code}-${finding.offset}`">
        <StateTag v-bind="severityWords[finding.severity]" /> 第 {{ finding.offset + 1 }} 字节：{{ finding.text }}
        <span class="cure" :title="finding.code">{{ finding.cure }}</span>
      </li>
    </ul>
    <el-table :data="[...report.fields]" size="small" :row-class-name="({ row }: { row: { findings: unknown[] } }) => row.findings.length ? 'faulty' : ''">
      <TableColumn v-slot="{ row }" :of="report.fields" label="字段" min-width="150">
        {{ row.nameZh || '—' }} <span class="code">{{ row.name }}</span>
      </TableColumn>
      <TableColumn v-slot="{ row }" :of="report.fields" label="原文" min-width="180"><code>{{ plainText(row.raw) }}</code></TableColumn>
      <TableColumn v-slot="{ row }" :of="report.fields" label="含义" min-width="200">{{ row.meaning || '—' }}</TableColumn>
      <TableColumn v-slot="{ row }" :of="report.fields" label="单位" width="80">{{ row.unit || '—' }}</TableColumn>
      <TableColumn v-slot="{ row }" :of="report.fields" label="位置" width="70" align="right">{{ row.offset + 1 }}</TableColumn>
      <TableColumn v-slot="{ row }" :of="report.fields" label="问题" min-width="160">
        <span v-if="row.findings.length" class="wrong">{{ row.findings.map((one: { text: string }) => one.text).join('；') }}</span>
        <span v-else class="cure">无</span>
      </TableColumn>
    </el-table>
  </article>
</template>

<style scoped>
.raw {
  display: block; padding: var(--gap-2); margin-bottom: var(--gap-2); background: var(--page);
  border-radius: var(--radius); overflow-wrap: anywhere; font-size: 12px;
}
.findings { list-style: none; padding: 0; margin: 0 0 var(--gap-2); display: grid; gap: 4px; }
.wrong { color: var(--overdue); }
.cure { color: var(--ink-3); }
code { overflow-wrap: anywhere; font-size: 12px; }
.anatomy :deep(.faulty) { background: #fdf3f2; }
</style>
