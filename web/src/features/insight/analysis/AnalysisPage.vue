<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import { useBoards } from '@/features/insight/boards/board'
import BoardView from '@/features/insight/boards/BoardView.vue'
import AnalysisDesk from './AnalysisDesk.vue'
import OtherViews from './OtherViews.vue'

/** 执法统计. The URL names its view: a board, which is 执法概况 by default, or a question of 自助分析. */
const route = useRoute()
void useBoards().findHome()
const boardId = computed(() => (route.query.dataset ? '' : String(route.query.board ?? 'summary')))
</script>

<template>
  <!-- A board that is being arranged keeps its changes while another view is shown. -->
  <KeepAlive><BoardView v-if="boardId" :id="boardId" :key="boardId" :query="route.query"><OtherViews offers-desk /></BoardView></KeepAlive>
  <AnalysisDesk v-if="!boardId"><OtherViews /></AnalysisDesk>
</template>
