<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useRoute } from 'vue-router'
import { download, get } from '@/api/client'
import type { RowOf } from '@/api/served'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import LoadState from '@/ui/LoadState.vue'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText, shortText, today } from '@/ui/format'
import YearlyFigures from './YearlyFigures.vue'
import YearlyTable from './YearlyTable.vue'

type Report = RowOf<'/api/yearly-reports'>

/** One yearly report: its text, and its tables, in which each counted figure opens its rows. */
const id = String(useRoute().params.id)
const reportPath = `/api/yearly-reports/${id}` as const
const sheets = useLoad(() => get(`${reportPath}/sheets`))
useLive('yearly-reports', () => void sheets.reload())
const cells = computed(() => sheets.data.value?.flatMap(sheet => sheet.cells) ?? [])
const changedCount = computed(() => cells.value.filter(cell => cell.now !== null).length)
const typedValue = (key: string) => cells.value.find(cell => cell.figure.key === key)?.figure.typed ?? 0
const overstated = computed(() => Math.max(typedValue('accepted'), typedValue('granted')) > typedValue('applied'))
const page = ref<{ reload: () => Promise<void> }>()
const fillProps = shallowRef<{ version: number, note: string }>({ version: 0, note: '' })
const isFillOpen = ref(false)
function openFillForm(_: string, file: { version: number, thing: Report }) {
  [fillProps.value, isFillOpen.value] = [{ version: file.version, note: file.thing.typedNote ?? '' }, true]
}
const looks = computed(() => ({
  [cells.value.some(cell => cell.text === null) ? 'fill' : changedCount.value ? 'recount' : 'submit']: { primary: true },
  publish: { primary: true, confirm: '批准后，年报立即在公众网站上公开。' },
  send: { primary: true },
  withdraw: { danger: true },
}))
const initialValues = (one: Report) => ({ ...one, sentTo: one.sentTo ?? '', sentOn: one.sentOn ?? today() })
</script>

<template>
  <div>
    <WorkflowPage ref="page" :path="reportPath" topic="yearly-reports" :title="one => `${one.year}年度行政执法统计年报`" :subtitle="one => one.agency"
      :state="one => words.YearlyState[one.state]" :due="one => one.dueOn" :looks="looks" :own-forms="['fill']" :initial="initialValues"
      :facts="one => [['统计于', shortText(one.countedAt)], ['被撤销的决定', one.withRevoked ? '计入' : '不计入'], ['公开日期', one.publishedOn],
        ['报送', one.sentOn && `${one.sentTo}，${one.sentOn}`], ['增减的理由', one.typedNote]]" @act="openFillForm">
      <template #default="{ thing }">
        <p class="words">{{ plainText(`${thing.drafted}\n${thing.words}`) }}</p>
        <p v-if="thing.knownFrom && thing.state === 'draft'" class="blank">
          本系统自 {{ dayText(thing.knownFrom) }} 起有记录。此前的处罚和检查仅统计已导入的记录，请核对是否导入完整；标注“待填”的项目，请填写启用前未导入的数量。
        </p>
        <p class="ways in-row-wide">
          <el-button class="no-print" @click="perform(() => download(`${reportPath}/paper`), '已下载')">下载年报</el-button>
          <b v-if="changedCount">统计后有 {{ changedCount }} 个数字发生变化。{{ thing.state === 'draft' ? '请重新统计。' : '如需更正，请先退回或撤下。' }}</b>
          <span v-else class="hint">点击数字查看明细。保密的专案未计入。</span>
        </p>
        <p v-if="overstated" class="blank">行政许可的受理或许可多于申请数。如非上一年结转，请核对是否填错。</p>
        <LoadState :load="sheets">
          <template #default="{ data }">
            <YearlyTable v-for="sheet in data" :key="sheet.title" v-slot="{ cell: { text, figure, now } }" :sheet="sheet">
              <RouterLink v-if="figure.path && (figure.counted || now) && text !== null" :to="figure.path"
                :title="figure.definition ?? ''">{{ text }}</RouterLink>
              <span v-else :class="{ blank: text === null }" :title="figure.definition ?? ''">{{ text ?? '待填' }}</span>
              <small v-if="figure.typed" class="hint">
                {{ figure.counted === null ? '手填' : `${figure.typed > 0 ? '另加' : '减去'} ${Math.abs(figure.typed)}${figure.money ? ' 元' : ''}` }}
              </small>
              <small v-if="now !== null" class="blank">现在是 {{ now }}{{ figure.money ? ' 元' : '' }}</small>
            </YearlyTable>
          </template>
        </LoadState>
      </template>
    </WorkflowPage>
    <YearlyFigures :id="id" v-model:open="isFillOpen" v-bind="fillProps" :sheets="sheets.data.value ?? []" @done="page?.reload(); sheets.reload()" />
  </div>
</template>

<style scoped>
.words { margin: var(--gap-3) 0; white-space: pre-wrap; overflow-wrap: anywhere; line-height: 1.8; }
.ways b, .blank { color: var(--near-text); }
small { display: block; font-size: 12px; }
</style>
