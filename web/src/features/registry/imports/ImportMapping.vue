<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { plainText } from '@/ui/format'
import type { Reading, RowNote, SheetView } from './sheet'
import SheetGrid from './SheetGrid.vue'

/** Shows a sheet with its column mapping, which a person confirms or corrects. A confirmed mapping is remembered for sheets with the same headings. */
const props = defineProps<{
  view: SheetView
  busy: boolean
  /** Values for all rows supplied by the referring page, by column title. */
  known: Record<string, unknown>
  /** The mapping that the user has just confirmed for this sheet. */
  before?: Reading
  /** The check result of each row. When these are given, each correction is checked immediately. */
  notes?: ReadonlyMap<number, RowNote>
}>()
const emit = defineEmits<{ confirm: [reading: Reading], look: [where: { head?: number, sheet?: string }], cancel: [] }>()

const chosen = ref<Record<number, string | undefined>>({})
const units = ref<Record<number, string | undefined>>({})
// Values entered once for all rows, for columns that the sheet lacks.
const given = ref<Record<string, string>>({})
const remember = ref(props.before?.remember ?? true)
watch(() => props.view, (now) => {
  const choices = props.before?.choices ?? now.headings.map(one => ({ at: one.at, column: one.column, skip: one.how === 'skipped', unit: undefined }))
  chosen.value = Object.fromEntries(choices.map(one => [one.at, one.column ?? (one.skip ? '' : undefined)]))
  units.value = Object.fromEntries(choices.map(one => [one.at, one.unit]))
  const presetValues = now.columns.flatMap(one => one.choices.filter(choice => choice === props.known[one.title]).map(choice => [one.title, choice] as const))
  given.value = { ...now.facts, ...Object.fromEntries(presetValues), ...props.before?.given }
}, { immediate: true })

// A heading such as 氨氮 also fills the column of the factor, and so do several headings that a person has assigned to one column.
const usedTitles = computed(() => {
  const titles = Object.values(chosen.value)
  const proposed = props.view.headings.filter(one => one.column === chosen.value[one.at]).flatMap(one => one.fills ?? [])
  const repeated = props.view.columns.filter(one => titles.filter(title => title === one.title).length > 1).map(one => one.subject)
  return new Set([...titles, ...proposed, ...repeated])
})
const isOffered = (one: SheetView['columns'][number]) => one.choices.length + one.offers.length > 0 || one.title === '报表日期'
const absentColumns = computed(() =>
  props.view.columns.filter(one => !usedTitles.value.has(one.title) && (one.required || one.title in props.view.facts || isOffered(one))))
const showsMore = ref(false)
const askedColumns = computed(() => absentColumns.value.filter(one => showsMore.value || !props.notes && !one.rare || one.required || given.value[one.title]))
const missingTitles = computed(() => absentColumns.value.filter(one => one.required && !one.asked && !given.value[one.title]).map(one => one.title))
const likelyMatches = computed(() => props.view.headings.filter(one => one.likely && chosen.value[one.at] === undefined && !usedTitles.value.has(one.likely)))
const unitsOf = (heading: SheetView['headings'][number]) =>
  (heading.hasUnit ? [] : props.view.columns.find(one => one.title === chosen.value[heading.at])?.units ?? [])
const unitHeadings = computed(() => props.view.headings.filter(one => unitsOf(one).length > 1))

// A detected value that the user leaves unchanged is detected anew for each sheet.
const confirm = () => emit('confirm', {
  choices: props.view.headings.map(one =>
    ({ at: one.at, column: chosen.value[one.at] || null, unit: unitsOf(one).find(unit => unit === units.value[one.at]), skip: chosen.value[one.at] === '' })),
  given: Object.fromEntries(absentColumns.value.flatMap(({ title }) =>
    given.value[title] && given.value[title] !== props.view.facts[title] ? [[title, given.value[title]]] : [])),
  remember: remember.value,
})
const recheck = () => { if (props.notes && !missingTitles.value.length) confirm() }
function choose(at: number, column: string) {
  chosen.value = { ...chosen.value, [at]: column }
  recheck()
}
</script>

<template>
  <section class="mapping outlined" aria-label="列对应">
    <div class="head">
      <h2>原表和读法</h2>
      <span class="hint">白底为原表，蓝底为读取方式；如有误，请点击蓝底修改。{{ view.remembered ? '按上次核对过的表式读取。' : '' }}</span>
      <span class="grow" />
      <span v-if="missingTitles.length" class="bad stressed fault">缺少必填列：{{ missingTitles.join('、') }}</span>
      <template v-if="!notes">
        <el-button type="primary" :disabled="missingTitles.length + likelyMatches.length > 0" :loading="busy" @click="confirm">按此读取并检查</el-button>
        <el-button @click="emit('cancel')">取消</el-button>
      </template>
    </div>
    <ul v-if="likelyMatches.length" class="likely" aria-label="名称相近的列">
      <li v-for="one in likelyMatches" :key="one.at">
        {{ one.letters }} 列“{{ plainText(one.title) }}”与“{{ one.likely }}”名称相近，是否为同一项？
        <el-button size="small" @click="choose(one.at, one.likely!)">是</el-button><el-button size="small" @click="choose(one.at, '')">不是，不读取</el-button>
      </li>
    </ul>
    <div class="given" role="group" aria-label="各行相同的内容">
      <label v-if="view.sheets.length > 1"><span>工作表</span>
        <el-select :model-value="view.sheet.name" size="small" aria-label="工作表" @change="(sheet: string) => emit('look', { sheet })">
          <el-option v-for="one in view.sheets" :key="one" :value="one" :label="plainText(one) + (view.unread.includes(one) ? '（未读取）' : '')" />
        </el-select>
      </label>
      <label v-if="!notes || showsMore" class="short"><span>表头结束行</span>
        <el-select :model-value="view.head" size="small" aria-label="表头所在行" @change="(head: number) => emit('look', { head, sheet: view.sheet.name })">
          <el-option v-for="one in view.firstRows" :key="one.number" :value="one.number" :label="`${one.number} 行`">
            <span class="option">{{ one.number }} 行：{{ plainText(one.text) }}</span>
          </el-option>
        </el-select>
      </label>
      <label v-for="one in askedColumns" :key="one.title" :class="{ wide: one.required && !one.asked }">
        <span>{{ one.title }}<i v-if="one.required && !one.asked" aria-hidden="true">*</i></span>
        <el-select-v2 v-if="one.choices.length || one.offers.length" v-model="given[one.title]" size="small" clearable filterable :aria-label="one.title"
          :allow-create="!one.choices.length" :options="[...one.choices, ...one.offers].map(choice => ({ value: choice, label: choice }))"
          :placeholder="one.required ? '必填' : '各行相同时可统一填写'" @change="recheck" />
        <el-input v-else v-model="given[one.title]" size="small" :aria-label="one.title" :placeholder="one.hint" clearable @change="recheck" />
      </label>
      <label v-for="one in unitHeadings" :key="one.at"><span>{{ one.letters }} 列“{{ plainText(one.title) }}”的单位</span>
        <el-select v-model="units[one.at]" size="small" clearable placeholder="单位不同时请选择" :aria-label="`${one.letters}列${one.title}的单位`" @change="recheck">
          <el-option v-for="unit in unitsOf(one)" :key="unit" :value="unit" :label="`文件中为 ${unit}`" />
        </el-select>
      </label>
      <el-checkbox v-if="!notes || showsMore" v-model="remember" size="small">记住该表式，下次表头相同时直接读取</el-checkbox>
      <button v-if="!showsMore && (notes || askedColumns.length < absentColumns.length)" type="button" class="as-link" @click="showsMore = true">更多读法</button>
    </div>
    <SheetGrid :view="view" :chosen="chosen" :notes="notes" :busy="busy" @choose="choose" />
  </section>
</template>

<style scoped>
.mapping { display: flex; flex-direction: column; min-width: 0; overflow: hidden; }
.head { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-1) var(--gap-3); padding: 10px 14px 4px; }
.head .el-button + .el-button { margin-left: 0; }
.option { display: inline-block; max-width: 420px; overflow: hidden; text-overflow: ellipsis; vertical-align: bottom; }
.likely { margin: var(--gap-1) 14px; padding: var(--gap-1) var(--gap-3); border-left: 3px solid var(--near); background: #fffaf0; list-style: none; }
.likely li { padding: 2px 0; }
.given { display: flex; flex-wrap: wrap; align-items: flex-end; gap: var(--gap-2) var(--gap-3); padding: 0 14px 10px; font-size: 13px; }
.given > label:not(.el-checkbox) { display: flex; flex-direction: column; width: 160px; color: var(--ink-2); font-size: 12px; }
.given > label.short { width: 96px; } .given > label.wide { width: 250px; }
.given i { color: var(--overdue-text); font-style: normal; }
</style>
