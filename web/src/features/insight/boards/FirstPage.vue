<script setup lang="ts">
import { defineAsyncComponent } from 'vue'
import { useRoute } from 'vue-router'
import Overview from '@/features/platform/overview/Overview.vue'
import { useSession } from '@/frame/session'
import { useBoards } from './board'

/** The overview, or the board that a person chose in its place. */
const BoardView = defineAsyncComponent(() => import('./BoardView.vue'))
const [route, session, boards] = [useRoute(), useSession(), useBoards()]
if (session.may('readReports')) void boards.findHome()
</script>

<template>
  <BoardView v-if="boards.home && session.may('readReports')" :id="boards.home" :key="boards.home" :query="route.query" />
  <Overview v-else />
</template>
