<script setup lang="ts">
import { computed, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { get } from '@/api/client'
import { pathOf, useBoards } from '@/features/insight/boards/board'
import BoardView from '@/features/insight/boards/BoardView.vue'
import { useDivisions } from '@/frame/divisions'
import { plainText } from '@/ui/format'
import type { FormValues } from '@/ui/formOptions'
import RequestButton from '@/ui/RequestButton.vue'
import { useLoad } from '@/ui/useLoad'
import AnalysisDesk from './AnalysisDesk.vue'
import { addressOf, firstQuestion } from './question'

/** 执法统计. The URL names its view: a board, which is 执法概况 by default, or a question of 自助分析. */
const [route, router, boards, divisions] = [useRoute(), useRouter(), useBoards(), useDivisions()]
const { data: all, reload } = useLoad(() => get('/api/boards'))
watch(() => boards.changes, reload)
void boards.findHome()
const boardId = computed(() => (route.query.dataset ? '' : String(route.query.board ?? 'summary')))
const views = computed(() => [
  ...[...all.value ?? []].sort((a, b) => Number(a.mine) - Number(b.mine)).map(({ id, title }) => ({ id, title, to: pathOf(id) })),
  { id: '', title: '自助分析', to: { query: addressOf({ ...firstQuestion(divisions.area), ...divisions.scope }) } },
])
const createBoard = ({ title }: FormValues) => boards.keep({ title: title as string, period: 'thisMonth', pieces: [] })
</script>

<template>
  <div class="views no-print">
    <nav aria-label="统计视图">
      <RouterLink v-for="one in views" :key="one.id" :to="one.to" :aria-current="one.id === boardId">{{ plainText(one.title) }}</RouterLink>
    </nav>
    <RequestButton path="/api/boards" word="新建看板" verb="新建" size="small" :send="createBoard" @done="made => router.push(pathOf((made as { id: string }).id))" />
  </div>
  <!-- A board that is being arranged keeps its changes while another view is shown. -->
  <KeepAlive><BoardView v-if="boardId" :id="boardId" :key="boardId" :query="route.query" /></KeepAlive>
  <AnalysisDesk v-if="!boardId" />
</template>

<style scoped>
.views { display: flex; flex: none; align-items: center; margin-bottom: var(--gap-3); border-bottom: 1px solid var(--line); }
nav { display: flex; flex: 1; flex-wrap: wrap; gap: 0 var(--gap-6); }
a { padding: 6px 0; border-bottom: 2px solid transparent; color: var(--ink-2); text-decoration: none; }
a[aria-current='true'] { border-color: var(--accent); color: var(--accent); font-weight: 600; }
</style>
