<script setup lang="ts">
import { ArrowLeft, ArrowRight, Close, Edit } from '@element-plus/icons-vue'
import { computed, nextTick, ref } from 'vue'
import { words } from '@/api/words'
import EmptyState from '@/ui/EmptyState.vue'
import { useBusy } from '@/ui/feedback'
import { reportUploads } from '@/ui/uploads'
import BoardPiece from './BoardPiece.vue'
import PieceDialog from './PieceDialog.vue'
import { blocks, useBoards, type Board, type Piece } from './board'

/** 编排: pieces are added, moved, sized and removed, by dragging or by their buttons. Nothing is stored before 保存. */
const props = defineProps<{ board: Board }>()
const emit = defineEmits<{ done: [], remove: [] }>()
const boards = useBoards()
const original = props.board
const [title, period] = [ref(original.title), ref(original.period)]
const layout = ref(original.pieces.map((piece, key) => ({ key, piece: { ...piece } })))
let nextKey = original.pieces.length
const editedBoard = computed(() => ({ ...original, title: title.value, period: period.value, pieces: layout.value.map(one => one.piece) }))
reportUploads(computed(() => ({ going: 0, failed: 0, typed: Number(JSON.stringify(editedBoard.value) !== JSON.stringify(original)) })))

const widths = { 2: '1/6宽', 3: '1/4宽', 4: '1/3宽', 5: '5/12宽', 6: '半宽', 7: '7/12宽', 8: '2/3宽', 12: '整行' }
const heights = { 1: '矮', 2: '中', 3: '高', 4: '很高' }
const periods = Object.entries(words.AnalysisPeriod).filter(([key]) => key !== 'days')
const nameOf = (at: number) => `第${at + 1}块`
const statusText = ref('')
const grid = ref<HTMLElement>()

// A moved element loses the focus, so the focus is restored for keyboard users.
async function move(from: number, to: number) {
  if (!layout.value[to] || !layout.value[from]) return
  const focused = document.activeElement as HTMLElement | null
  layout.value.splice(to, 0, ...layout.value.splice(from, 1))
  statusText.value = `已移到${nameOf(to)}的位置`
  await nextTick()
  focused?.focus()
}
function removePiece(at: number) {
  layout.value.splice(at, 1)
  statusText.value = `已移除${nameOf(at)}`
  grid.value?.focus()
}
function putPiece(piece: Piece, at = layout.value.length) {
  layout.value[at] = { key: nextKey++, piece }
  statusText.value = `已放在${nameOf(at)}的位置`
}
const dragIndex = ref(-1)
/** The index of the piece whose question is being edited. For a new piece it is one past the last index. */
const editIndex = ref<number>()

const { busy, run } = useBusy()
async function save() {
  if (await run(() => boards.keep(editedBoard.value), '已保存')) emit('done')
}
</script>

<template>
  <header class="head">
    <el-input v-model="title" maxlength="40" aria-label="看板名称" class="title" />
    <el-select v-model="period" aria-label="默认时段" class="period">
      <el-option v-for="[key, { word }] in periods" :key="key" :value="key" :label="`默认显示${word}`" />
    </el-select>
    <el-button @click="editIndex = layout.length">添加分析</el-button>
    <el-dropdown trigger="click" @command="(block: string) => putPiece({ title: '', width: 6, height: 2, question: null, ownPeriod: false, block })">
      <el-button>添加总览板块</el-button>
      <template #dropdown>
        <el-dropdown-menu><el-dropdown-item v-for="(name, key) in blocks" :key="key" :command="key">{{ name }}</el-dropdown-item></el-dropdown-menu>
      </template>
    </el-dropdown>
    <span class="hint end" role="status">{{ statusText }}</span>
    <el-button type="danger" plain @click="emit('remove')">删除看板</el-button>
    <el-button @click="emit('done')">取消</el-button>
    <el-button type="primary" :loading="busy" @click="save">保存</el-button>
  </header>
  <div ref="grid" class="board" tabindex="-1">
    <BoardPiece v-for="({ key, piece }, at) in layout" :key="key" :piece="piece" :days="{ period, from: null, to: null }" @dragover.prevent
      @drop.prevent="move(dragIndex, at)">
      <div class="tools" role="group" :aria-label="nameOf(at)" draggable="true" title="可拖动调整位置" @dragstart="dragIndex = at" @dragend="dragIndex = -1">
        <el-button :icon="ArrowLeft" size="small" aria-label="前移" title="前移" @click="move(at, at - 1)" />
        <el-button :icon="ArrowRight" size="small" aria-label="后移" title="后移" @click="move(at, at + 1)" />
        <select v-model.number="piece.width" aria-label="宽度"><option v-for="(word, width) in widths" :key="width" :value="width">{{ word }}</option></select>
        <select v-model.number="piece.height" aria-label="高度">
          <option v-for="(word, height) in heights" :key="height" :value="height">{{ word }}</option>
        </select>
        <span />
        <el-button v-if="piece.question" :icon="Edit" size="small" aria-label="修改" title="修改" @click="editIndex = at" />
        <el-button :icon="Close" size="small" aria-label="移除" title="移除" @click="removePiece(at)" />
      </div>
    </BoardPiece>
  </div>
  <EmptyState v-if="!layout.length" kind="empty" title="请从上方添加板块" detail="分析可显示为数字、图表、表格或地图；总览的板块随时更新，但不写入报告。" />
  <PieceDialog v-if="editIndex !== undefined" :piece="layout[editIndex]?.piece" :period="period" @take="piece => putPiece(piece, editIndex)"
    @close="editIndex = undefined" />
</template>

<style scoped src="../analysis/head.css"></style>
<style scoped src="./board.css"></style>
<style scoped>
.title { width: 220px; }
.period { width: 150px; }
div.board { grid-auto-rows: 148px; outline: 0; }
.tools {
  display: flex; flex: none; align-items: center; gap: 3px; padding: 3px; border-radius: var(--radius) var(--radius) 0 0; background: #d2e2de; cursor: grab;
}
.tools span { flex: 1; }
.tools .el-button { margin: 0; padding: 5px 6px; }
select {
  min-width: 0; height: 24px; border: 1px solid #cfd7d3; border-radius: 3px; background: var(--surface); color: var(--ink); font: inherit; font-size: 12px;
}
</style>
