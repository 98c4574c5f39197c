<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import { useRouter, type LocationQuery } from 'vue-router'
import { download, get } from '@/api/client'
import FileButton from '@/features/insight/analysis/FileButton.vue'
import PeriodPicker from '@/features/insight/analysis/PeriodPicker.vue'
import ShareButton from '@/features/insight/analysis/ShareButton.vue'
import { addressOf, asked, daysOf, type Days } from '@/features/insight/analysis/question'
import { useDivisions } from '@/frame/divisions'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import { perform, confirmAction } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import ArrangeBoard from './ArrangeBoard.vue'
import BoardPiece from './BoardPiece.vue'
import ScheduleDialog from './ScheduleDialog.vue'
import { joinCaveats, pathOf, periodOf, useBoards, type Board } from './board'

/** Shows a board within the viewer's area and permissions. The chosen period is stored in the URL. */
const props = defineProps<{ id: string, query: LocationQuery }>()
const [router, boards, divisions] = [useRouter(), useBoards(), useDivisions()]
const load = useLoad(() => get(`/api/boards/${props.id}`))
const [isArranging, isScheduleOpen, isRemoving] = [ref(false), ref(false), ref(false)]
watch(() => boards.changes, () => { if (!isRemoving.value) void load.reload() })

const defaultPeriod = () => periodOf({ id: props.id, period: load.data.value?.period ?? 'thisMonth' })
const days = computed({
  get: () => daysOf(props.query, defaultPeriod()),
  set: (chosen: Days) => { void router.replace({ query: addressOf({ board: props.query.board, ...chosen }) }) },
})
const hasQuestions = computed(() => load.data.value?.pieces.some(piece => piece.question))
/** The notes of the pieces on incomplete records, by their places. */
const caveats = reactive<{ title: string, note: string }[]>([])
const caveat = computed(() => joinCaveats(caveats.slice(0, load.data.value?.pieces.length).filter(one => one.note)))
const isHome = computed(() => (boards.home || 'overview') === props.id)

async function copy({ title, period, pieces }: Board) {
  const newBoard = await perform(() => boards.keep({ title: `我的${title}`.slice(0, 40), period, pieces }), '已复制为我的看板')
  if (newBoard) await router.push(pathOf(newBoard.id))
}
async function remove(board: Board) {
  if (!await confirmAction(`删除看板“${board.title}”？已分享的网址随之失效，定时报告不再生成；已生成的报告保留。`, '删除')) return
  isRemoving.value = true
  if (await perform(() => boards.remove(board.id).then(() => true), '已删除')) await router.push('/analysis')
  else isRemoving.value = false
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <ArrangeBoard v-if="isArranging" :board="data" @done="isArranging = false" @remove="remove(data)" />
      <template v-else>
        <header class="head">
          <h1>{{ plainText(data.title) }}</h1><slot />
          <PeriodPicker v-if="hasQuestions" v-model="days" />
          <span class="hint end">{{ divisions.chosenName }} · {{ data.mine ? '我的看板' : data.ownerName ? `${plainText(data.ownerName)}的看板` : '内置模板' }}</span>
          <el-button v-if="!isHome" text @click="perform(() => boards.chooseHome(id === 'overview' ? '' : id), '今日总览改为该看板')">设为我的总览</el-button>
          <el-button v-else-if="boards.home" text @click="perform(() => boards.chooseHome(''), '已恢复默认总览')">恢复默认总览</el-button>
          <ShareButton :to="{ path: '/analysis', query: { ...query, board: id } }" />
          <template v-if="hasQuestions">
            <FileButton :save="format => download(`/api/boards/${id}/file`, { ...asked(days), ...divisions.scope, format })" />
            <el-button text @click="isScheduleOpen = true">定时报告</el-button>
          </template>
          <el-button v-if="data.mine" type="primary" @click="isArranging = true">编排</el-button>
          <el-button v-else text @click="copy(data)">复制到我的看板</el-button>
        </header>
        <details v-if="caveat" class="hint caveat"><summary>部分时段数据不全，查看说明</summary>{{ caveat }}</details>
        <div v-if="data.pieces.length" class="board">
          <BoardPiece v-for="(piece, at) in data.pieces" :key="`${data.version}-${at}`" :piece="piece" :days="days"
            @caveat="(title: string, note: string) => { caveats[at] = { title, note } }" />
        </div>
        <EmptyState v-else kind="empty" title="看板暂无内容" detail="可添加数字、图表、地图或总览中的板块。">
          <el-button v-if="data.mine" type="primary" @click="isArranging = true">开始编排</el-button>
        </EmptyState>
      </template>
      <ScheduleDialog v-if="isScheduleOpen" v-model:open="isScheduleOpen" :board="data" />
    </template>
    <template #way><el-button v-if="boards.home === id" @click="perform(() => boards.chooseHome(''))">恢复默认总览</el-button></template>
  </LoadState>
</template>

<style scoped src="../analysis/head.css"></style>
<style scoped src="./board.css"></style>
