<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { useNow } from '@/ui/useNow'
import { dayText, minuteText, plainText } from '@/ui/format'
import { shortName } from '../latest/latest'
import { decisionsOf, decisionWords, needsDecision, noteOf, type Decision, type Matter, type MorningList } from './morning'
import MorningCurve from './MorningCurve.vue'
import MorningDecision from './MorningDecision.vue'
import MorningMatter from './MorningMatter.vue'
import { useMorningSources } from './sources'

/** 今日核实: the matters to raise with enterprises today, and whether their answers agree with the data. */
const [route, session, now] = [useRoute(), useSession(), useNow()]
const MAX_CURVES = 15
const [part, search, pickedKey, tickedKeys] = [ref<MorningList['part']>('today'), ref(''), ref(''), ref<string[]>([])]
const load = useLoad(() => get('/api/morning', { part: part.value, q: search.value }))
useLive(['findings', 'data-questions', 'orders', 'clues'], () => void load.reload(), 5_000)
watch(part, () => {
  search.value = ''
  tickedKeys.value = []
  void load.reload()
})
watch(() => route.query.matter, key => { if (key) [pickedKey.value, part.value] = [String(key), 'today'] }, { immediate: true })

const rows = computed(() => load.data.value?.matters ?? [])
const isToday = computed(() => load.data.value?.part === 'today')
const allSources = useMorningSources()
const sources = computed(() => (isToday.value ? allSources.value : []))
const otherParts = computed(() => load.data.value?.parts.filter(one => one.part !== part.value && (one.part === 'today' || one.count > 0)) ?? [])
const lines = computed(() => [
  ...rows.value.map(matter => ({ key: matter.key, open: needsDecision(matter), matter, source: undefined })),
  ...sources.value.flatMap(source => source.items.map(item => ({ key: item.id, open: !item.done, matter: undefined, source }))),
])
const chosenLine = computed(() => lines.value.find(one => one.key === pickedKey.value) ?? lines.value.find(one => one.open) ?? lines.value[0])
// Pins the selection, so that a refresh does not replace the matter that the user is reading.
watch(chosenLine, line => { if (line?.matter && !pickedKey.value) pickedKey.value = line.key })
function pickNextOpen() {
  const at = lines.value.findIndex(one => one.key === pickedKey.value)
  pickedKey.value = [...lines.value.slice(Math.max(at, 0)), ...lines.value].find(one => one.open)?.key ?? pickedKey.value
}

const heading = computed(() => {
  const [all, left] = [lines.value.length, lines.value.filter(one => one.open).length]
  if (!isToday.value) return '今日核实'
  if (all === 0) return '今日暂无待核实的数据异常'
  return left === 0 ? `今日 ${all} 件已办结` : `今日待核实 ${all} 件${left < all ? `，剩余 ${left} 件` : ''}`
})
const troubleText = computed(() => (['contradicted', 'unanswered'] as const)
  .map(stage => [rows.value.filter(one => one.stage === stage).length, words.MorningStage[stage].word] as const)
  .filter(([count]) => count > 0).map(([count, word]) => `${count} 件${word}`).join('，'))

const tickableRows = computed(() => (session.may('reviewData') ? rows.value.filter(one => decisionsOf(one).length > 0) : []))
const tickedRows = computed(() => tickableRows.value.filter(one => tickedKeys.value.includes(one.key)))
const offers = computed(() => (['ask', 'clue', 'normal', 'reopen'] as const)
  .map(decision => ({ decision, matters: tickedRows.value.filter(one => decisionsOf(one).includes(decision)) })).filter(offer => offer.matters.length > 0))
const unaskedRows = computed(() => tickableRows.value.filter(one => one.stage === 'unasked' && one.draft))
function toggleTick(key: string) { tickedKeys.value = tickedKeys.value.includes(key) ? tickedKeys.value.filter(other => other !== key)
  : [...tickedKeys.value, key] }

const [pendingDecision, open] = [ref<{ decision: Decision, matters: Matter[] }>(), ref(false)]
function openDecision(decision: Decision, matters: Matter[]) { [pendingDecision.value, open.value] = [{ decision, matters }, true] }
async function onDecided(refused: string[]) {
  tickedKeys.value = refused
  await load.reload()
  pickNextOpen()
}
</script>

<template>
  <LoadState :load="load" :rows="10">
    <template #default="{ data }">
      <div class="morning">
        <header>
          <h1>{{ heading }}{{ troubleText ? '：' : '' }}<em>{{ troubleText }}</em></h1>
          <span class="hint">{{ dayText(now) }} {{ minuteText(now).slice(11) }} · {{ data.hits }} 条异常归并为 {{ data.total }} 件</span>
        </header>
        <section class="list" aria-label="待核实事项">
          <div class="head">
            <el-checkbox v-if="tickableRows.length" :model-value="tickedRows.length === tickableRows.length"
              :indeterminate="tickedRows.length > 0 && tickedRows.length < tickableRows.length"
              aria-label="全选" @change="tickedKeys = $event ? tickableRows.map(one => one.key) : []" />
            <template v-if="tickedRows.length">
              <span class="hint">已选 {{ tickedRows.length }} 件</span>
              <el-button v-for="offer in offers" :key="offer.decision" size="small" @click="openDecision(offer.decision, offer.matters)">
                {{ decisionWords[offer.decision] }} {{ offer.matters.length }}
              </el-button>
            </template>
            <template v-else-if="isToday">
              <h2>排放口 {{ rows.length }} 件</h2><span class="hint">同一原因计为一件</span>
              <el-button v-if="unaskedRows.length" plain type="primary"
                @click="openDecision('ask', unaskedRows)">向企业核实（未发送的 {{ unaskedRows.length }} 件）</el-button>
            </template>
            <template v-else>
              <h2>{{ words.MorningPart[data.part].word }} {{ data.found }} 件</h2>
              <el-input v-model="search" placeholder="企业、排放口、原因，回车查找" aria-label="查找事项" @change="load.reload()" />
            </template>
          </div>
          <ol>
            <li v-for="(one, at) in rows" :key="one.key" :class="{ chosen: one.key === chosenLine?.key, done: isToday && !needsDecision(one) }">
              <el-checkbox v-if="tickableRows.length" :model-value="tickedKeys.includes(one.key)" :disabled="!tickableRows.includes(one)"
                :aria-label="`选择${one.enterpriseName}${one.subject}`" @change="toggleTick(one.key)" />
              <button class="plain-button" type="button" :aria-current="one.key === chosenLine?.key" @click="pickedKey = one.key">
                <span class="what grow">
                  <b>{{ one.subject }} <small>{{ one.reasons[0] }}</small></b>
                  <small>{{ shortName(plainText(one.enterpriseName)) }} · {{ plainText(one.outletName) }}</small>
                </span>
                <MorningCurve v-if="at < MAX_CURVES" :matter="one" />
                <span class="stands"><StateTag v-bind="words.MorningStage[one.stage]" /><small>{{ noteOf(one, now) }}</small></span>
              </button>
            </li>
            <li v-if="data.found > rows.length" class="head hint">仅列出最紧急的 {{ rows.length }} 件，其余请通过查找获取。</li>
            <template v-for="source in sources" :key="source.name">
              <li class="head">
                <h2>{{ source.name }} {{ source.problem ? '' : `${source.items.length} 件` }}</h2><span class="hint">{{ source.problem?.title }}</span>
                <RouterLink :to="source.path">{{ source.more ? `其余 ${source.more} 件` : '全部' }} ›</RouterLink>
              </li>
              <li v-for="item in source.items" :key="item.id" :class="{ chosen: item.id === chosenLine?.key, done: item.done }">
                <button class="plain-button" type="button" :aria-current="item.id === chosenLine?.key" @click="pickedKey = item.id">
                  <span class="what grow"><b>{{ plainText(item.title) }}</b><small>{{ plainText(item.place) }}</small></span>
                  <span class="stands"><StateTag v-bind="item.state" /><small>{{ item.note }}</small></span>
                </button>
              </li>
            </template>
          </ol>
          <footer v-if="otherParts.length">
            <button v-for="one in otherParts" :key="one.part" type="button" class="as-link" @click="part = one.part">
              {{ words.MorningPart[one.part].word }} {{ one.count }} 件 ›
            </button>
          </footer>
        </section>
        <MorningMatter v-if="chosenLine?.matter" :key="chosenLine.key" :matter="chosenLine.matter" :list="data"
          @decide="openDecision($event, [chosenLine!.matter!])" />
        <div v-else-if="chosenLine?.source" class="list">
          <component :is="chosenLine.source.detail" :id="chosenLine.key" :key="chosenLine.key" @done="chosenLine?.source?.reload().then(pickNextOpen)" />
        </div>
        <EmptyState v-else class="list" kind="empty" title="本栏暂无内容" detail="数据核查发现异常后，按排放口和原因归并，列在左侧。" />
      </div>
      <MorningDecision v-if="pendingDecision" :key="pendingDecision.decision" v-model:open="open" v-bind="pendingDecision" :list="data" @done="onDecided" />
    </template>
  </LoadState>
</template>

<style scoped>
.morning {
  display: grid; grid-template-columns: minmax(0, 3fr) minmax(0, 4fr); grid-template-rows: auto minmax(0, 1fr); gap: var(--gap-3);
  height: calc(100vh - 160px); min-height: 520px; margin-top: -4px;
}
header { display: flex; flex-wrap: wrap; grid-column: 1 / -1; align-items: baseline; justify-content: space-between; }
h1 { line-height: 1.4; } em { color: var(--overdue-text); font-style: normal; }
.list { display: flex; flex-direction: column; overflow: hidden; background: var(--surface); border: 1px solid var(--line); border-radius: var(--radius); }
.head { display: flex; align-items: center; gap: var(--gap-2); height: 44px; padding: 0 14px; white-space: nowrap; }
.head .hint { flex: 1; overflow: hidden; text-overflow: ellipsis; }
ol { flex: 1; min-height: 0; margin: 0; padding: 0; overflow-y: auto; list-style: none; }
li { display: flex; align-items: center; gap: var(--gap-2); padding: 0 14px; border-top: 1px solid var(--line); }
li:hover { background: var(--page); } li.chosen { background: var(--accent-soft); box-shadow: inset 3px 0 var(--accent); }
li button { display: flex; flex: 1; align-items: center; gap: var(--gap-2); min-width: 0; padding: 7px 0; }
.el-checkbox, .head .el-button { margin: 0; } .done b, b small { color: var(--ink-2); font-weight: 400; }
.what, .stands { display: grid; } .stands { justify-items: end; width: 104px; }
.what > *, small { max-width: 100%; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; } small { color: var(--ink-2); font-size: 12px; }
footer { display: flex; flex-wrap: wrap; gap: 2px 14px; padding: 10px 14px; border-top: 1px solid var(--line); background: var(--page); font-size: 12px; }
@media (max-width: 1100px) { .morning { display: flex; flex-direction: column; height: auto; } }
@media (max-width: 600px) { li svg { display: none; } }
</style>
