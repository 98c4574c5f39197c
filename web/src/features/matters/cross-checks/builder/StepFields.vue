<script setup lang="ts">
import { computed } from 'vue'
import { words } from '@/api/words'
import ColumnBlock from './ColumnBlock.vue'
import ConditionGroups from './ConditionGroups.vue'
import { createColumn, hasTests, isByDistance, needsTable, type Column, type Plan, type Step, type Table } from './plan'
import { fieldsOf, findField, kindOf, otherSource, scopeAfter, type Choice, type Scope } from './scope'
import TypedWord from './TypedWord.vue'
import ValueChain from './ValueChain.vue'
import WordBlock from './WordBlock.vue'

/** One step of a plan, written as a sentence. `counts` are the parties that meet each of its tests. */
const props = defineProps<{ plan: Plan, at: number, tables: readonly Table[], tableChoices: readonly Choice[], counts: readonly (number | undefined)[] }>()
const step = defineModel<Step>({ required: true })
const emit = defineEmits<{ show: [table: string] }>()
const MAX_JOINS = 6

const before = computed(() => scopeAfter(props.plan, props.tables, props.at))
const cells = computed<Scope>(() => ({ sources: before.value.sources.filter(source => !source.onlyFigures), group: 0 }))
const other = computed<Scope>(() => ({ sources: [otherSource(step.value, props.tables)], group: 0 }))
const both = computed<Scope>(() => ({ ...before.value, sources: [...other.value.sources, ...before.value.sources] }))
const after = computed<Scope>(() => ({ ...scopeAfter(props.plan, props.tables, props.at + 1), sums: step.value.shape === 'totals' }))
const isTotals = computed(() => step.value.shape === 'totals')
const totalsChoices = computed<Choice[]>(() => [{ value: '-', label: '不对照其他表' }, ...props.tableChoices])
const verbs: Partial<Record<Step['shape'], string>> = { missing: '中没有对应的记录', present: '中有对应的记录', paired: '中找到对应的记录，逐行对照' }
const coverChoices: Choice[] = [{ value: 'row', label: '本行的日期' }, { value: 'latest', label: '该表的最新一期' }]
const metres = computed({ get: () => String(step.value.metres || ''), set: text => { step.value.metres = Math.min(parseInt(text) || 0, 999_999) } })

// A column of the other table with the same name and kind is most likely the one that is meant.
function guessOther(own: Column) {
  const same = fieldsOf(props.tables, step.value.with).find(field => field.name === own.field && field.kind === kindOf(own, cells.value))
  return same ? createColumn(same.name, step.value.id) : null
}
function chooseTable(name: string) {
  step.value.with = name === '-' ? null : name
  step.value.where = []
  for (const join of step.value.joins) join.other = guessOther(join.own)
}
function chooseOwn(at: number, own: Column | null) {
  if (own) step.value.joins.splice(at, 1, { own, other: guessOther(own) })
  else step.value.joins.splice(at, 1)
}
const kindsBeside = (own: Column) => (findField(own, cells.value) ? [kindOf(own, cells.value)!] : undefined)
</script>

<template>
  <div v-if="step.shape === 'computed'" class="words">
    <TypedWord v-model="step.name" label="新列的名称" placeholder="新列的名称" :most="20" /> 等于
    <ValueChain v-model="step.value" :scope="before" label="列" />
  </div>
  <div v-else-if="needsTable(step.shape) || isTotals" class="words">
    {{ isTotals ? '汇总本表，对照' : '在' }}
    <WordBlock :value="step.with ?? (isTotals ? '-' : null)" :choices="isTotals ? totalsChoices : tableChoices" label="对照的表"
      :tone="step.with ? 'other' : undefined" @choose="chooseTable" />
    <template v-if="isByDistance(step.shape)">
      中，<TypedWord v-model="metres" label="距离（米）" :most="5" /> 米内{{ step.shape === 'far' ? '没有' : '有' }}记录
    </template>
    {{ verbs[step.shape] }}
    <button v-if="step.with" type="button" class="as-link" @click="emit('show', step.with)">查看原表</button>
  </div>
  <div v-else-if="step.shape === 'earlier'" class="words">
    按 <ColumnBlock :column="step.order" :scope="cells" :kinds="['day', 'number']" label="排序的列" @choose="step.order = $event" /> 排先后，与上一条记录比较
  </div>

  <div v-if="step.shape !== 'filter' && step.shape !== 'computed' && (step.with || !needsTable(step.shape))" class="words">
    <template v-for="(join, place) in step.joins" :key="place">
      <b v-if="place">且</b>
      <ColumnBlock :column="join.own" :scope="cells" label="本表的列" typed="（删除此项）" @choose="chooseOwn(place, $event)" />
      <template v-if="step.with">
        与 <ColumnBlock :column="join.other" :scope="other" :kinds="kindsBeside(join.own)" label="对照表的列" @choose="join.other = $event" />
      </template>
    </template>
    {{ step.joins.length ? (isTotals ? '相同的为一组' : '相同') : isTotals ? '全表为一组' : '' }}
    <ColumnBlock v-if="step.joins.length < MAX_JOINS" :column="null" :scope="cells" label="增加对应的列" :action="isTotals ? '＋ 分组的列' : '＋ 对应的列'"
      @choose="chooseOwn(step.joins.length, $event)" />
  </div>

  <template v-if="step.with">
    <p v-if="step.where.length" class="hint">对照表中仅比对以下记录：</p>
    <ConditionGroups v-model="step.where" :scope="isTotals ? other : both" adds="限定对照表的记录">
      <span v-if="step.with !== '污染源档案'" class="hint cover">
        对照表须覆盖
        <WordBlock :value="step.latest ? 'latest' : 'row'" :choices="coverChoices" label="对照表须覆盖的日期" @choose="step.latest = $event === 'latest'" />
      </span>
    </ConditionGroups>
  </template>
  <template v-if="hasTests(step.shape) && (step.with || !needsTable(step.shape))">
    <p v-if="step.shape !== 'filter'" class="hint">{{ words.PlanShape[step.shape].word }}后，找出：</p>
    <ConditionGroups v-model="step.tests" :scope="after" adds="添加条件" :any-group="step.anyGroup" :counts="counts">
      <button v-if="step.tests.length > 1" type="button" class="as-link cover" @click="step.anyGroup = !step.anyGroup">“且”“或”互换</button>
    </ConditionGroups>
  </template>
</template>

<style scoped>
.words { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-1); }
.words + .words { margin-top: 6px; }
p { margin: var(--gap-2) 0 0; }
p:first-child { margin: 0; }
.cover { margin-left: var(--gap-4); }
</style>
