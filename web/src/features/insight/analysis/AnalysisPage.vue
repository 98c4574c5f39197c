<script setup lang="ts">
import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { pathOf, useBoards } from '@/features/insight/boards/board'
import BoardView from '@/features/insight/boards/BoardView.vue'
import type { FormValues } from '@/ui/formOptions'
import RequestButton from '@/ui/RequestButton.vue'
import AnalysisDesk from './AnalysisDesk.vue'
import OtherViews from './OtherViews.vue'

/** 执法统计. The URL names its view: a board, which is 执法概况 by default, or a question of 自助分析. */
const [route, router, boards] = [useRoute(), useRouter(), useBoards()]
void boards.findHome()
const boardId = computed(() => (route.query.dataset ? '' : String(route.query.board ?? 'summary')))
const createBoard = ({ title }: FormValues) => boards.keep({ title: title as string, period: 'thisMonth', pieces: [] })
const openBoard = (made: unknown) => router.push(pathOf((made as { id: string }).id))
</script>

<template>
  <!-- A board that is being arranged keeps its changes while another view is shown. -->
  <KeepAlive>
    <BoardView v-if="boardId" :id="boardId" :key="boardId" :query="route.query">
      <OtherViews offers-desk><RequestButton path="/api/boards" word="新建看板" verb="新建" size="small" :send="createBoard" @done="openBoard" /></OtherViews>
    </BoardView>
  </KeepAlive>
  <AnalysisDesk v-if="!boardId"><OtherViews /></AnalysisDesk>
</template>
