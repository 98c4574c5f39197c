<script setup lang="ts">
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import { yesNoNa } from '@/ui/answers'
import LoadState from '@/ui/LoadState.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { fullText, plainText } from '@/ui/format'

/** The text that was signed on a phone, and every note that led to it, including notes that were later overwritten. */
const props = defineProps<{ id: string }>()
const load = useLoad(() => get(`/api/notebooks/${props.id}/notes`))
useLive('notebooks', () => void load.reload())

const fieldLabels: Record<string, string> = {
  place: '地点', partyName: '被检查人', siteContact: '现场负责人', siteContactDuty: '职务', siteContactIdentity: '证件号码', siteContactPhone: '电话',
  certificateShownAt: '出示证件', rightsReadAt: '告知权利义务', partyConfirmed: '对方是否确认', confirmationNote: '未确认的情况', withdrawalOfferedAt: '询问回避',
  withdrawalAsked: '是否申请回避', withdrawalNote: '回避情况', production: '建设和生产情况', permits: '环保手续', treatment: '治污设施', violation: '违法情况',
  sampling: '采样及拍摄', measures: '现场措施', other: '其他', found: '是否发现违法行为', measurements: '测量', interviews: '询问', samples: '样品', putRight: '当场改正',
  creditCode: '信用代码', legalRepresentative: '法定代表人或经营者', partyAddress: '住所', partyIdentity: '当事人证件号码',
}

function valueText(name: string, value: unknown) {
  if (typeof value === 'boolean') return value ? '是' : '否'
  if (Array.isArray(value)) return `${value.length} 项`
  return name.endsWith('At') ? fullText(String(value)) : String(value ?? '')
}

function describeNote({ sighted, arrival, write, answer, exhibit, caption, colleague, tally, signed, abandoned, closed }: Schemas['FieldNote']) {
  if (arrival) return sighted?.secondId ? `开始当场检查：${sighted.urgency}` : '到场'
  if (sighted && !Object.keys(write ?? {}).some(name => fieldLabels[name])) return `现场发现：${sighted.matter}`
  if (write) return Object.entries(write).filter(([name]) => fieldLabels[name]).map(([name, value]) =>
    `${fieldLabels[name]}：${valueText(name, value)}`).join('；')
  if (answer) return `答 ${answer.itemId}：${yesNoNa[answer.answer] ?? answer.answer} ${answer.note}`
  if (exhibit) return `${words.ExhibitMedium[exhibit.medium].word} ${exhibit.name}，校验值 ${exhibit.sha256.slice(0, 16)}`
  if (caption) return `说明：${caption.subject}，证明${caption.proves}${caption.left ? '（不列入笔录）' : ''}`
  if (colleague) return colleague.code ? '同事扫码确认到场' : '同事到场，拍有亮证照片'
  if (signed) return signed.reason ? `${signed.name}拒绝签名：${signed.reason}` : `${signed.name}签名`
  if (abandoned) return `作废：${abandoned}`
  return tally ? '并入同事的记录' : closed ? '封存' : '全文读完'
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <p v-if="data.sightingId"><RouterLink :to="`/sightings/${data.sightingId}`">打开现场发现</RouterLink></p>
      <p v-if="data.recordId"><RouterLink :to="`/inspections/${data.recordId}`">检查笔录 {{ data.recordNumber }}</RouterLink></p>
      <details v-if="data.sheet" class="written gap-above">
        <summary>手机上签字的全文</summary>
        <p v-for="cell in data.sheet.head.flat()" :key="cell.label">{{ cell.label }}：{{ plainText(cell.value) }}</p>
        <template v-for="part in data.sheet.parts" :key="part.title">
          <h3>{{ plainText(part.title) }}</h3>
          <p v-for="(text, at) in part.paragraphs" :key="at">{{ plainText(text) }}</p>
        </template>
      </details>
      <details class="written gap-above">
        <summary>逐条记录（{{ data.notes.length }} 条）</summary>
        <ol><li v-for="note in data.notes" :key="note.n"><span
          class="hint">{{ fullText(note.at).slice(5) }}</span> {{ plainText(describeNote(note)) }}</li></ol>
      </details>
    </template>
  </LoadState>
</template>

<style scoped>
summary { color: var(--accent); }
</style>
