<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { get } from '@/api/client'
import type { StoredFile } from '@/api/served'
import { upload } from '@/api/upload'
import { type Proposal, propose, valuesByKey } from '@/recognition/confirm/proposal'
import type { ReadPage } from '@/recognition/page'
import {
  assignSamples, hasNoiseLevels, isResult, proposeReportFacts, proposeResults, type ResultProposal, toResultRows,
} from '@/recognition/papers/laboratoryReport'
import { readResultTables } from '@/recognition/papers/resultTables'
import ReadPaper from '@/recognition/ReadPaper.vue'
import { type ReadFile, storeScanText } from '@/recognition/scanText'
import { dateText, plainText } from '@/ui/format'
import type { FormValues } from '@/ui/formOptions'
import { reportUploads } from '@/ui/uploads'
import type { Sample } from './sample'
import { describeWorst, listComingSteps, type Trial } from './trial'
import TrialVerdicts from './TrialVerdicts.vue'

/** Reads a laboratory's report into the form 登记结果. The first sample is the form's own, and the others are those that it takes along. */
const props = defineProps<{ samples: Sample[], fill: (values: FormValues, files: StoredFile[]) => void }>()
defineOptions({ inheritAttrs: false })
const bottles = computed(() => props.samples.map(({ id, bottle, point, target, takenAt }) => ({ id, bottle, point, target, day: dateText(takenAt) })))
const proposals = shallowRef<Proposal[]>([])
/** For each bottle, the samples of the report that are its results. */
const assigned = ref<Record<string, string[]>>({})
const printedSamples = shallowRef<string[]>([])
const hasNoise = ref(false)
const samplesOf = (id: string) => [...assigned.value[id] ?? [], `added ${id}`]
const rowsOf = (id: string) => toResultRows(proposals.value, samplesOf(id))
const applies = (proposal: Proposal) => !isResult(proposal) || bottles.value.some(({ id }) => samplesOf(id).includes(proposal.sample))
const isTakenByOther = (sample: string, id: string) => bottles.value.some(other => other.id !== id && samplesOf(other.id).includes(sample))
const heldBack = computed(() => (rowsOf(props.samples[0].id).length > 0 ? undefined : `请为样品 ${props.samples[0].bottle} 选择或补录结果`))
const trialByBottle = ref<Record<string, Trial | undefined>>({})
const trials = computed(() => Object.values(trialByBottle.value).flatMap(trial => trial ?? []))

async function proposeReport(pages: ReadPage[]) {
  trialByBottle.value = {}
  hasNoise.value = hasNoiseLevels(pages)
  const [{ details, enterpriseId }, { point, day }] = [props.samples[0], bottles.value[0]]
  const figures = readResultTables(pages, await get('/api/measurements/factor-names'))
  const wanted = [...new Set(figures.map(figure => figure.factor))].join('、')
  const place = { outletId: details?.outletId ?? undefined, enterpriseId: enterpriseId ?? undefined, point }
  const offers = await get('/api/measurements/factors', { ...place, day, wanted })
  const results = proposeResults(figures, pages, factor => offers.wanted.find(offer => offer.typed === factor))
  printedSamples.value = [...new Set(results.map(result => result.sample))]
  assigned.value = assignSamples(results, bottles.value)
  return [...proposeReportFacts(pages, bottles.value), ...printedSamples.value.flatMap(sample => results.filter(result => result.sample === sample))]
}

function addResult({ id, bottle }: { id: string, bottle: string }) {
  const blank = propose({ key: `added${proposals.value.length}`, section: `补录（样品 ${bottle}）`, label: '', isNamed: true, read: '', unit: '' })
  const added: ResultProposal = { ...blank, sample: `added ${id}`, role: 'result' }
  proposals.value = [...proposals.value, added]
}

const going = ref(0)
reportUploads(computed(() => ({ going: going.value, failed: 0 })))

async function storeReport({ file, pages }: ReadFile) {
  going.value++
  const stored = await upload(file, file.name).finally(() => going.value--)
  if (pages.some(page => page.lines.length > 0)) await storeScanText(stored.id, pages)
  return stored
}

async function fillForm(settled: Proposal[], files: ReadFile[]) {
  const { number, day, laboratory, accreditation } = valuesByKey(settled)
  const rows = props.samples.map(({ id }, at) => [at === 0 ? 'rows' : id, rowsOf(id)] as const).filter(([, some]) => some.length > 0)
  const facts = Object.entries({ number, day, laboratory, accreditation }).filter(([, value]) => value)
  props.fill(Object.fromEntries([...facts, ...rows]), await Promise.all(files.map(storeReport)))
}
</script>

<template>
  <ReadPaper v-model="proposals" word="识别监测报告" verb="填入登记表" hint="选择报告的扫描件、照片、PDF 或 OFD，在本机识别后逐项确认" multiple
    :propose="proposeReport" :applies="applies" :held-back="heldBack" :finding="describeWorst(trials)" :finish="fillForm">
    <template v-if="printedSamples.length > 1 || (printedSamples.length && bottles.length > 1)" #above>
      <div v-for="{ id, bottle, point } in bottles" :key="id" class="part" role="group" :aria-label="`样品 ${bottle} 对应的结果`">
        <b>样品 {{ bottle }}（{{ plainText(point) }}）对应报告中的：</b>
        <label v-for="sample in printedSamples" :key="sample">
          <input v-model="assigned[id]" type="checkbox" :value="sample" :disabled="isTakenByOther(sample, id)"> {{ sample || '未标明样品的结果' }}
        </label>
      </div>
    </template>
    <template #below>
      <p v-if="hasNoise" class="part caution" role="status">
        报告中的噪声结果未识别，也不能登记在样品上。现场测得的噪声请填入检查笔录的“测量、采样”；检测机构的噪声报告请在案件中点击“登记证据”上传。
      </p>
      <p class="part">
        <span class="hint">{{ printedSamples.length ? '请核对原件中是否有漏识的项目。' : '未识别出废水或废气的结果，如有请补录。' }}</span>
        <button v-for="each in bottles" :key="each.id" type="button" class="as-link" @click="addResult(each)">
          补录项目{{ bottles.length > 1 ? `（${each.bottle}）` : '' }}
        </button>
      </p>
    </template>
    <template #aside>
      <header><b>限值与判定</b><span class="quiet">仅判定已确认的数值</span></header>
      <TrialVerdicts v-for="{ id, bottle, point } in bottles" :key="id" :sample-id="id" :title="`${bottle} · ${point}`" :rows="rowsOf(id)"
        @judged="trialByBottle[id] = $event" />
      <section v-if="trials.length" class="coming" aria-label="后续处理">
        <header><b>后续处理</b><span class="quiet">提交登记表后需办理</span></header>
        <p v-for="{ title, term, detail } in listComingSteps(trials)" :key="title" class="part">
          <strong>{{ title }}</strong><span class="term">{{ term }}</span><span class="hint">{{ detail }}</span>
        </p>
      </section>
    </template>
  </ReadPaper>
</template>

<style scoped>
.part { display: flex; flex-wrap: wrap; gap: var(--gap-1) var(--gap-4); margin: 0; padding: var(--gap-2) var(--gap-3); }
.part b, .coming .hint { width: 100%; }
.coming { position: sticky; bottom: 0; margin-top: auto; border-top: 1px solid var(--line); background: var(--surface); }
.term { margin-left: auto; color: var(--accent); font-weight: 600; }
</style>
