<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { download, file, get, pathOf } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import RequestForm from '@/ui/RequestForm.vue'
import LoadState from '@/ui/LoadState.vue'
import type { MapPoint } from '@/ui/map/points'
import type { NextAction } from '@/ui/nextActions'
import RegionMap from '@/ui/RegionMap.vue'
import { perform } from '@/ui/feedback'
import StateTag from '@/ui/StateTag.vue'
import { historyOf } from '@/ui/history'
import HistoryList from '@/ui/HistoryList.vue'
import { useLive } from '@/ui/useLive'
import { useLoad, useFollowingLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import HitBars from './HitBars.vue'

/** One hit: its sentence, the rows that produced it, possible explanations, and the available actions. */
const props = defineProps<{ id: string }>()
const emit = defineEmits<{ done: [] }>()
defineSlots<{ default?: () => unknown }>()
const load = useFollowingLoad(async () => {
  const at = `/api/cross-hits/${props.id}` as const
  const [hit, detail] = await Promise.all([file<Schemas['ReadCrossHitsRow']>(at), get(`${at}/detail`)])
  return { ...hit, ...detail }
})
useLive('cross-hits', () => void load.reload())
const bases = useLoad(() => get('/api/base-maps'))

const points = computed<MapPoint[]>(() => {
  const { longitude, latitude, around, thing } = load.data.value ?? {}
  return longitude && latitude && thing
    ? [{ id: thing.id, lon: longitude, lat: latitude, label: plainText(thing.party), tone: 'bad' },
        ...(around ?? []).map(one => ({ id: one.id, lon: one.longitude, lat: one.latitude, label: plainText(one.name), shape: 'dot' as const }))]
    : []
})
// The columns that the rule names come first. A column that only repeats the party is dropped to make room for the figures.
const sheets = computed(() => (load.data.value?.sheets ?? []).map(sheet => {
  const { party, ruleText } = load.data.value!.thing
  const isNamed = (at: number) => Number(ruleText.replace(/ /g, '').includes(sheet.headings[at]!.split('（')[0]!))
  const columns = [...sheet.headings.keys()].slice(sheet.lines.every(line => line.cells[0] === party) ? 1 : 0).sort((one, other) =>
    isNamed(other) - isNamed(one))
  const pickColumns = <T,>(cells: readonly T[]) => columns.map(at => cells[at]!)
  const lines = sheet.lines.map(line => ({ ...line, cells: pickColumns(line.cells) }))
  return { name: sheet.name, headings: pickColumns(sheet.headings), numeric: pickColumns(sheet.numeric), lines }
}))
const yuan = (amount: number) => (amount < 10_000 ? `${amount} 元` : `${amount / 10_000} 万元`)

const chosenAction = shallowRef<NextAction>()
const isFormOpen = ref(false)
const actionHints: Record<string, string> = {
  raise: '所列记录将生成比对表附于线索，此后不再变动。立案期限自今日起算。',
  settle: '今后导入表格时不再重复列出；逐条比对的项目出现新记录时将重新列出。',
  identify: '随后重新比对。',
}
function openForm(next: NextAction) {
  [chosenAction.value, isFormOpen.value] = [next, true]
}
async function onActionDone() {
  await load.reload()
  if (chosenAction.value?.act !== 'reopen') emit('done')
}
</script>

<template>
  <LoadState v-slot="{ data, data: { thing } }" :load="load">
    <div class="detail" tabindex="0" role="group" aria-label="依据">
      <header>
        <h2>{{ plainText(thing.sentence) }}</h2>
        <slot />
        <p class="hint">
          <RouterLink v-if="thing.enterpriseId" :to="`/sources/${thing.enterpriseId}`">{{ plainText(thing.party) }}</RouterLink>
          <template v-else>{{ plainText(thing.party) }}{{ points.length ? '' : '（未登记）' }}</template>
          · {{ plainText(thing.title) }} {{ thing.period }} <StateTag v-bind="words.CrossHitState[thing.state]" />
          <StateTag v-if="data.old" word="最后一条记录已超过两年" tone="paused" />
          <RouterLink v-if="thing.clueId" :to="`/clues/${thing.clueId}`">查看线索</RouterLink>
        </p>
        <p v-if="thing.remark" class="hint">{{ thing.state === 'usual' ? '属正常的理由' : '上次认定正常的理由' }}：{{ plainText(thing.remark) }}</p>
        <p v-if="data.similar.length" class="hint">名称相近的已登记企业：{{ plainText(data.similar.join('、')) }}</p>
        <p v-for="one in data.nearest" :key="one.table" class="hint">
          {{ plainText(one.table) }}中{{ one.names.length ? `名称最相近的单位：${plainText(one.names.join('、'))}` : '暂无名称相近的单位' }}
        </p>
        <p v-if="data.reports" class="hint">该机构在各项比对中的存疑报告数量：{{ data.reports }}。一年内虚假报告数量较大又有违法所得的，可能涉嫌犯罪。</p>
      </header>
      <div v-for="sheet in sheets" :key="sheet.name" class="sheet" tabindex="0" role="group" :aria-label="sheet.name">
        <table class="ruled">
          <caption>{{ sheet.name }} <span class="hint">{{ plainText([...new Set(sheet.lines.map(line => line.file))].join('、')) }}</span></caption>
          <thead><tr><th>原表行</th><th v-for="(heading, at) in sheet.headings" :key="at" :class="{ number: sheet.numeric[at] }">{{ heading }}</th></tr></thead>
          <tbody>
            <tr v-for="(line, row) in sheet.lines" :key="row">
              <td :title="plainText(line.file)">{{ plainText(line.place) }}</td>
              <td v-for="(cell, at) in line.cells" :key="at" :class="{ number: sheet.numeric[at], hint: !cell }">{{ plainText(cell) || '未填' }}</td>
            </tr>
          </tbody>
        </table>
      </div>
      <p class="hint rule">
        <b v-if="data.gone">有 {{ data.gone }} 行的导入已撤销。</b>
        <b v-if="data.named > 200">共 {{ data.named }} 行，此处显示 200 行，其余见比对表。</b>
        {{ plainText(thing.ruleText) }}容差不是法定标准，比对结果仅作为线索。已比对的表：{{ data.searched.join('；') || '已撤销' }}。
      </p>
      <div class="below">
        <div v-if="points.length">
          <RegionMap class="map" :region="thing.division" :points="points" :base="bases.data.value?.[0]" fit-drawn label="图斑和周边的污染源" />
          <p v-if="data.zones.length"><b>位于饮用水水源保护区内：</b>{{ plainText(data.zones.join('、')) }}</p>
          <p v-if="!data.around.length" class="hint">3 公里内无已登记坐标的污染源；档案中无坐标的企业不在查询范围内。</p>
          <p v-for="one in data.around" :key="one.id" class="hint">
            {{ one.metres }} 米 <RouterLink :to="`/sources/${one.id}`">{{ plainText(one.name) }}</RouterLink> {{ one.about }}
          </p>
        </div>
        <HitBars v-else-if="data.bars.length > 1" :names="data.drawn" :bars="data.bars" />
        <div>
          <h3 v-if="data.explanations.length">可能的正常原因</h3>
          <ul class="bulleted gap-below"><li v-for="one in data.explanations" :key="one">{{ one }}</li></ul>
          <h3 v-if="data.causes.length">查实后可能的案由 <span class="hint">以最后一条记录的日期为准；数据不符仅作为线索</span></h3>
          <p v-for="(cause, at) in data.causes" :key="at" class="cause">
            <span>{{ cause.name }} <span class="hint">{{ cause.article ?? '案由库中无当日适用的处罚依据' }}</span></span>
            <span v-if="cause.mostYuan">{{ cause.leastYuan ? `${yuan(cause.leastYuan)}至 ` : '至多 ' }}{{ yuan(cause.mostYuan) }}</span>
          </p>
          <p v-if="data.nextStep"><b>核查方法：</b>{{ plainText(data.nextStep) }}</p>
        </div>
      </div>
      <details><summary>办理记录</summary><HistoryList :entries="historyOf(data.steps)" /></details>
    </div>
    <footer class="no-print">
      <el-button v-for="one in data.next" :key="one.act" :type="one.act === 'raise' ? 'primary' : 'default'" :disabled="Boolean(one.blocked)"
        :title="one.blocked ?? undefined" @click="openForm(one)">{{ one.word }}</el-button>
      <button type="button" class="as-link at-end" @click="perform(() => download(`/api/cross-hits/${thing.id}/sheet`))">导出比对表</button>
    </footer>
    <RequestForm v-if="chosenAction" v-model:open="isFormOpen" :path="pathOf(`/api/cross-hits/${thing.id}`, chosenAction.act)"
      :title="`${chosenAction.word}：${plainText(thing.party)}`"
      :verb="chosenAction.word" :next="actionHints[chosenAction.act]" :extra-body="{ version: data.version }" tells @done="onActionDone"
      @stale="load.reload()" />
  </LoadState>
</template>

<style scoped>
.detail { flex: 1; min-height: 0; padding: var(--gap-3) var(--gap-4); overflow-y: auto; } p { margin: var(--gap-1) 0; }
header { display: flex; flex-wrap: wrap; align-items: baseline; gap: 0 var(--gap-3); } header p { width: 100%; }
h2 { flex: 1; min-width: 60%; overflow-wrap: anywhere; }
h3 { margin: 0 0 var(--gap-1); } h3 .hint { font-weight: 400; }
.sheet { max-height: 250px; margin-top: var(--gap-2); overflow: auto; }
table { white-space: nowrap; }
caption { padding: 5px var(--gap-2); background: var(--accent-soft); color: var(--accent); }
caption .hint { font-weight: 400; white-space: normal; }
th { position: sticky; top: 0; background: var(--page); } .rule { font-size: 12px; }
.below { display: flex; flex-wrap: wrap; gap: var(--gap-4); margin: var(--gap-2) 0; padding-top: var(--gap-3); border-top: 1px solid var(--line); }
.below > * { flex: 2 1 260px; min-width: 0; } .below > :last-child { flex-grow: 3; flex-basis: 340px; } .map { height: 220px; }
summary { color: var(--ink-2); }
.cause { display: flex; justify-content: space-between; gap: var(--gap-3); font-size: var(--text-table); } .cause > :nth-child(2) { flex: none; }
footer { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); padding: var(--gap-3) var(--gap-4); background: var(--page); }
footer .el-button { margin: 0; }
</style>
