<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { plainText } from '@/ui/format'
import { isIn, keyOf, outcomes, type Answer, type Batch, type Doubt, type Row, type Tab } from './batch'
import ImportChanges from './ImportChanges.vue'
import ImportDoubts from './ImportDoubts.vue'
import ImportRows from './ImportRows.vue'
import VerdictSums from './VerdictSums.vue'

/** A checked batch: first the doubts to be settled, beside them the changes that the import will make, and below them the rows. */
const props = defineProps<{ batch: Batch, busy: boolean }>()
const emit = defineEmits<{ settle: [answers: Answer[], remember: boolean | null], take: [judge: boolean], download: [], undone: [] }>()
const counts = computed(() => props.batch.counts)
const names = { toCheck: '待核对', differing: '与原表不同', ...outcomes, all: '全部' }
const count = (key: Tab) => key === 'all' ? props.batch.total : counts.value[key]

const chosenTab = ref<Tab>()
const chosenDoubt = shallowRef<Doubt>()
const tab = computed<Tab>(() => chosenTab.value && count(chosenTab.value) ? chosenTab.value : counts.value.toCheck ? 'toCheck' : 'all')
const tabs = computed(() => [...new Set<Tab>(['toCheck', 'differing', 'waiting', 'changed', 'refused', 'all', tab.value])])
function openTab(key?: Tab) {
  chosenTab.value = key
  chosenDoubt.value = undefined
}
watch(() => [props.batch.id, props.batch.taken].join(), () => openTab())

// The most important rows come first; rows of equal weight keep the order of the file.
const weights: ((row: Row) => unknown)[] = [
  row => row.effect && !row.faults.length, row => row.outcome === 'changed', row => row.faults.length,
  row => row.stored.some(one => one.why && row.cells[one.column]), row => row.notes.length, () => true,
]
const weightOf = (row: Row) => weights.findIndex(has => has(row))
const doubtKey = computed(() => chosenDoubt.value && keyOf(chosenDoubt.value))
const rows = computed(() => {
  if (doubtKey.value) return props.batch.rows.filter(row => row.doubts.some(doubt => keyOf(doubt) === doubtKey.value))
  const tabRows = props.batch.rows.filter(row => isIn(tab.value, row))
  return tab.value === 'all' ? tabRows : tabRows.sort((one, other) => weightOf(one) - weightOf(other))
})
const totalRows = computed(() => chosenDoubt.value?.rows ?? count(tab.value))

const headline = computed(() => {
  const { openWords, waiting, refused, added, changed, toCheck, differing } = counts.value
  const storedNote = props.batch.verdicts ? '' : differing ? '，空单元格的补充值见“与原表不同”' : '，均按原表保存'
  const verdictCounts = props.batch.verdicts?.counts
  const exceededText = [verdictCounts?.exceeded && `${verdictCounts.exceeded} 个小时值`, verdictCounts?.daysExceeded
    && `${verdictCounts.daysExceeded} 个日均值`].filter(Boolean).join('、')
  const refusedText = refused ? `，退回 ${refused} 行` : ''
  if (exceededText) return { look: 'bad', lead: `${exceededText}超标`, rest: `，读出 ${props.batch.total} 行${openWords ? `，${openWords} 个问题待确认` : refusedText}` }
  if (openWords) return { look: 'open', lead: `还有 ${openWords} 种写法待确认`, rest: `，关系到 ${waiting} 行` }
  if (props.batch.whole && refused) return { look: 'bad', lead: `有 ${refused} 行需改正`, rest: '，改正后整份导入' }
  if (added + changed) return { look: '', lead: `可导入 ${added + changed} 行`, rest: refusedText || (toCheck ? `，其中 ${toCheck} 行请先核对` : storedNote) }
  if (props.batch.taken) return { look: 'good', lead: `已导入 ${props.batch.taken} 行`, rest: refusedText }
  return refused ? { look: 'bad', lead: '暂无可导入的行', rest: refusedText } : { look: '', lead: '表中的内容均已登记', rest: '，无需导入' }
})
const step = computed(() => props.batch.taken && !props.batch.good && !counts.value.waiting ? 4 : 2)
</script>

<template>
  <section class="check in-column" aria-label="检查结果">
    <header class="in-row to-ends">
      <div>
        <h2 aria-live="polite"><span :class="headline.look">{{ headline.lead }}</span>{{ headline.rest }}</h2>
        <p class="hint">
          {{ batch.kindName }} · {{ plainText(batch.fileName) }} · {{ batch.total + batch.taken }} 行 ·
          {{ batch.taken ? `已写入 ${batch.taken} 行` : '尚未写入' }} <slot name="file" />
        </p>
      </div>
      <ol aria-label="步骤">
        <li v-for="(name, at) in ['选文件', '对应列', '核对', '导入']" :key="name" :class="{ done: at < step }" :aria-current="at === step ? 'step' : undefined">
          <i aria-hidden="true">{{ at < step ? '✓' : at + 1 }}</i>{{ name }}
        </li>
      </ol>
    </header>
    <div :class="{ beside: $slots.sheet }">
      <slot name="sheet" />
      <div class="panels">
        <ImportDoubts v-if="batch.doubts.length" :batch="batch" :busy="busy" @settle="(answers, remember) => emit('settle', answers, remember)"
          @rows="chosenDoubt = $event" />
        <VerdictSums v-if="batch.verdicts && batch.total" v-bind="{ counts: batch.verdicts.counts, remarks: batch.verdicts.remarks }"
          :sentences="batch.verdicts.sentences" :chart="batch.verdicts.chart" />
        <ImportChanges :batch="batch" :busy="busy" @take="emit('take', $event)" @download="emit('download')" @undone="emit('undone')" @tab="openTab">
          <slot name="remarks" />
        </ImportChanges>
      </div>
    </div>
    <slot />
    <div v-if="batch.total && (!$slots.sheet || counts.toCheck || chosenDoubt)" class="card rows">
      <div class="tabs" role="group" aria-label="显示范围">
        <button v-for="key in tabs" :key="key" type="button" :aria-pressed="!chosenDoubt && key === tab" :disabled="!count(key)" @click="openTab(key)">
          {{ names[key] }} {{ count(key) }}
        </button>
        <button v-if="chosenDoubt" type="button" aria-pressed="true">内容为“{{ plainText(chosenDoubt.typed) }}”的 {{ chosenDoubt.rows }}</button>
        <span class="hint"><i />粗体为将存入的值，小字为原表内容</span>
      </div>
      <p v-if="rows.length < totalRows" class="hint cut">共 {{ totalRows }} 行，此处列出 {{ rows.length }} 行：每种情况仅列出部分示例；上方数字和所作选择适用于全部行。</p>
      <ImportRows :key="doubtKey ?? tab" :columns="batch.columns" :rows="rows" :choosing="doubtKey" :busy="busy" @settle="emit('settle', [$event], null)" />
    </div>
  </section>
</template>

<style scoped>
h2 { font-size: 22px; } .open { color: var(--near-text); } .good { color: var(--in-time-text); } .bad { color: var(--overdue-text); }
ol { display: flex; margin: 0; padding: 0; color: var(--ink-2); font-size: 13px; list-style: none; }
li { display: flex; align-items: center; white-space: nowrap; }
li + li::before { content: ''; width: min(28px, 3vw); margin: 0 var(--gap-2); border-top: 1px solid var(--paused); }
li i { width: 22px; height: 22px; margin-right: var(--gap-2); border: 1px solid var(--paused); border-radius: 50%; font-style: normal; line-height: 20px;
  text-align: center; }
.done i { border-color: var(--in-time-text); background: var(--in-time-text); color: var(--surface); }
li[aria-current] { color: var(--accent); font-weight: 600; } li[aria-current] i { border: 2px solid var(--accent); line-height: 18px; }
.panels { display: flex; flex-wrap: wrap; gap: var(--gap-3); } .panels > :first-child { flex: 3 1 600px; } .panels > :nth-child(2) { flex: 1 1 380px; }
.beside { display: flex; flex-wrap: wrap; align-items: flex-start; gap: var(--gap-3); } .beside > :deep(.mapping) { flex: 100 1 600px; }
.beside .panels { flex: 1 1 320px; flex-flow: column nowrap; min-width: 0; } .beside .panels.panels > * { flex: none; }
.beside .panels > :last-child { position: sticky; bottom: 0; box-shadow: 0 -2px 6px rgb(0 0 0 / 8%); }
.rows { padding: 0; } .cut { padding: var(--gap-2) 14px; }
.tabs { display: flex; flex-wrap: wrap; align-items: center; padding: 0 14px; }
.tabs button { margin-right: 22px; padding: 10px 0 8px; border: 0; border-bottom: 2px solid transparent; background: none; color: var(--ink-2);
  font-size: 13px; cursor: pointer; }
.tabs button:disabled { color: var(--ink-3); cursor: default; }
.tabs [aria-pressed='true'] { border-bottom-color: var(--accent); color: var(--accent); font-weight: 600; }
.tabs .hint { margin-left: auto; font-size: 12px; }
.tabs i { display: inline-block; width: 10px; height: 10px; margin-right: 3px; border-radius: 2px; background: #cfe0f5; }
</style>
