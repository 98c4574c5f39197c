<script setup lang="ts">
import { computed } from 'vue'
import { plainText } from '@/ui/format'
import ColumnBlock from './ColumnBlock.vue'
import type { Column, Figure, Kind, Piece } from './plan'
import { findField, kindOf, listFigures, type Choice, type Scope } from './scope'
import TypedWord from './TypedWord.vue'
import WordBlock from './WordBlock.vue'

/** The sentence of a hit: typed words with figures between them. Until the analyst changes it, the server proposes one from the conditions. */
const props = defineProps<{ scope: Scope, proposed: readonly Piece[] }>()
const pieces = defineModel<Piece[]>({ required: true })
const shownKinds: Kind[] = ['text', 'number', 'day']
const MAX_PIECES = 20

// A record can be counted in any sentence, also without a step that forms groups.
const scope = computed<Scope>(() => ({
  ...props.scope,
  sums: props.scope.group > 0,
  sources: props.scope.sources.map(source => ({
    ...source, fields: source.fields.map(field => (field.kind === 'row' && !source.step ? { ...field, kind: 'text' as const } : field)),
  })),
}))

function listWays(column: Column): Choice<Figure | 'list'>[] {
  const kind = kindOf(column, props.scope)
  const figures = listFigures(kind).filter(({ value }) => ['sum', 'count', 'least', 'most'].includes(value))
  return kind === 'row' ? figures : [{ value: 'list', label: '列举' }, ...figures]
}
function setColumn(at: number, column: Column | null) {
  const [piece, next] = [pieces.value[at]!, pieces.value[at + 1]]
  const isRow = column && kindOf(column, props.scope) === 'row'
  Object.assign(piece, { column, figure: isRow ? 'count' : null })
  if (column && !next) pieces.value.push({ text: '', column: null, figure: null })
  if (!column && next) pieces.value.splice(at, 2, { ...next, text: piece.text + next.text })
}
function describe(column: Column) {
  const figure = listFigures(kindOf({ ...column, figure: null }, props.scope)).find(({ value }) => value === column.figure)
  const [name, how] = [findField(column, props.scope)?.label ?? column.field, figure?.label ?? '']
  return column.field === '本行' ? '记录条数' : kindOf(column, props.scope) === 'day' ? how + name : name + how
}
function edit() {
  pieces.value = props.proposed.length ? JSON.parse(JSON.stringify(props.proposed)) as Piece[] : [{ text: '', column: null, figure: null }]
}
</script>

<template>
  <div v-if="pieces.length" class="words">
    <template v-for="(piece, at) in pieces" :key="at">
      <TypedWord v-model="piece.text" label="表述的文字" :placeholder="piece.column ? '' : '文字'" />
      <ColumnBlock v-if="piece.column || pieces.length < MAX_PIECES" :column="piece.column" :scope="scope" :kinds="shownKinds" label="写入的数值"
        typed="（删除此项）" action="＋ 插入数值" @choose="setColumn(at, $event)" />
      <WordBlock v-if="piece.column && !piece.column.figure" :value="piece.figure ?? 'list'" :choices="listWays(piece.column)" label="写法"
        @choose="piece.figure = $event === 'list' ? null : $event" />
    </template>
    <button type="button" class="as-link" @click="pieces = []">恢复自动表述</button>
  </div>
  <p v-else>
    <template v-for="(piece, at) in proposed" :key="at">
      {{ plainText(piece.text) }}<mark v-if="piece.column" :class="{ other: piece.column.step }">{{ plainText(describe(piece.column)) }}</mark>
    </template>
    <button type="button" class="as-link" aria-label="修改表述" @click="edit">修改</button>
  </p>
</template>

<style scoped>
.words { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-1); }
p { line-height: 28px; }
p button { margin-left: var(--gap-2); }
mark { margin: 0 2px; padding: 2px var(--gap-1); border-radius: var(--radius); background: var(--accent-soft); color: var(--el-color-primary-dark-2); }
mark { white-space: nowrap; }
.other { background: #e4edf9; color: #1f4f8a; }
</style>
