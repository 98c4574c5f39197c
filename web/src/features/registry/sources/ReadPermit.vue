<script setup lang="ts">
import { computed, defineAsyncComponent, shallowRef } from 'vue'
import { get } from '@/api/client'
import { type Proposal, propose } from '@/recognition/confirm/proposal'
import type { ReadPage } from '@/recognition/page'
import { proposePermit, toPermitTables } from '@/recognition/papers/permit'
import ReadPaper from '@/recognition/ReadPaper.vue'
import type { Source } from './source'

/** Reads a permit's outlets and limits, and hands the confirmed rows to the two imports, which check them against the register. */
const props = defineProps<{ source: Source }>()
const emit = defineEmits<{ done: [] }>()
const ImportPage = defineAsyncComponent(() => import('../imports/ImportPage.vue'))
const proposals = shallowRef<Proposal[]>([])
const steps = shallowRef<{ kind: string, name: string, file: File }[]>([])
const outletCodes = computed(() => [...new Set(proposals.value.map(each => each.section).filter(section => /^D[AW]/.test(section)))])

async function proposeValues(pages: ReadPage[]) {
  const { creditCode, permitNo, outlets } = props.source
  const isRegistered = (proposal: Proposal) => outlets.some(outlet => proposal.key === `outlet ${outlet.code}`)
  return proposePermit(pages, await get('/api/measurements/factor-names')).filter(each => !isRegistered(each)).map(each => {
    if (each.key !== 'number') return each
    if (!each.read) return { ...each, value: permitNo ?? '', note: permitNo ? '取自企业档案' : undefined }
    if (!creditCode || each.read.startsWith(creditCode)) return each
    const reason = `前18位与本企业的信用代码（${creditCode}）不一致，请核对是否为本企业的许可证。`
    return { ...each, doubt: { reason, choices: [each.read, creditCode + each.read.slice(18)] } }
  })
}

function addLimit(section: string) {
  const added = propose({ key: `limit added ${proposals.value.length}`, section, label: '', isNamed: true, read: '', unit: '' })
  proposals.value = [...proposals.value, added]
}

function beginImports(settled: Proposal[]) {
  const { outlets, limits } = toPermitTables(settled, props.source.name)
  const toCsv = (rows: string[][]) => `\ufeff${rows.map(row => row.map(cell => `"${cell.replaceAll('"', '""')}"`).join(',')).join('\r\n')}`
  steps.value = [{ kind: 'outlets', name: '排放口', rows: outlets }, { kind: 'limits', name: '限值', rows: limits }]
    .filter(({ rows }) => rows.length > 1)
    .map(({ kind, name, rows }) => ({ kind, name, file: new File([toCsv(rows)], `排污许可证识别的${name}.csv`, { type: 'text/csv' }) }))
}

function endStep() {
  steps.value = steps.value.slice(1)
  emit('done')
}
</script>

<template>
  <div class="no-print gap-above">
    <ReadPaper v-model="proposals" word="识别排污许可证" verb="下一步：核对并导入" hint="从许可证副本读取排放口和许可排放浓度限值" multiple :propose="proposeValues"
      :finish="beginImports">
      <template #below>
        <p class="add">
          <button v-for="code in outletCodes" :key="code" type="button" class="as-link" @click="addLimit(code)">补录 {{ code }} 的限值</button>
        </p>
      </template>
    </ReadPaper>
    <el-dialog v-if="steps[0]" :key="steps[0].kind" model-value :title="`导入许可证中的${steps[0].name}`" width="min(1280px, 96vw)" top="5vh" append-to-body
      :close-on-click-modal="false" :before-close="endStep">
      <ImportPage :opens="steps[0].kind" :brought="steps[0].file" alone />
      <template #footer><el-button @click="endStep">{{ steps[1] ? `下一步：导入${steps[1].name}` : '关闭' }}</el-button></template>
    </el-dialog>
  </div>
</template>

<style scoped>
.add { display: flex; flex-wrap: wrap; gap: var(--gap-4); padding: var(--gap-2) var(--gap-3); }
</style>
