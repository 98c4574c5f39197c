<script setup lang="ts">
import { watch } from 'vue'
import { call, download, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import ListPage from '@/ui/ListPage.vue'
import { perform, confirmAction } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText } from '@/ui/format'
import { pathOf, useBoards } from './board'

/** The user's report schedules and the reports generated for the user. */
const boards = useBoards()
const { data: schedules, reload } = useLoad(() => get('/api/board-schedules'))
useLive('board-issues', () => void reload())
watch(() => boards.changes, reload)
const formats = [['docx', 'Word'], ['xlsx', 'Excel']] as const

async function stopSchedule(one: Schemas['ManageSchedulesView']) {
  if (!await confirmAction(`不再${words.Rhythm[one.rhythm].word}生成“${one.title}”？已生成的报告保留。`, '停止')) return
  await perform(() => call('DELETE', `/api/board-schedules/${one.id}`), '已停止')
  await reload()
}
</script>

<template>
  <ListPage name="board-issues" path="/api/board-issues" :by-division="false" search-for="报告名称" :row-path="row => `/board-issues/${row.id}`"
    :empty="{ title: '尚未生成报告', detail: '请在“执法统计”中打开周报、月报或其他看板，再点击“定时报告”。' }">
    <template #actions><el-button type="primary" @click="$router.push('/analysis')">选择看板或模板</el-button></template>
    <template #above>
      <ul v-if="schedules?.length" aria-label="我的定时">
        <li v-for="one in schedules" :key="one.id" class="card">
          <RouterLink :to="pathOf(one.boardId)">{{ plainText(one.title) }}</RouterLink>
          <span class="hint">{{ words.Rhythm[one.rhythm].word }} · 下一期 {{ dayText(one.dueOn) }}</span>
          <span v-if="one.halted" class="halted">未能生成：{{ one.halted }}</span>
          <button type="button" class="as-link" :aria-label="`停止${one.title}`" @click="stopSchedule(one)">停止</button>
        </li>
      </ul>
    </template>
    <template #row-actions="{ row }">
      <el-button v-for="[format, word] in formats" :key="format" link type="primary" :aria-label="`下载 ${word} 文件`"
        @click.stop="perform(() => download(`/api/board-issues/${row.id}/file`, { format }))">{{ word }}</el-button>
    </template>
  </ListPage>
</template>

<style scoped>
ul { display: flex; flex-wrap: wrap; gap: var(--gap-2); margin: 0; padding: var(--gap-2) var(--gap-4); list-style: none; }
li.card { display: flex; flex-wrap: wrap; align-items: baseline; gap: var(--gap-3); padding: 6px var(--gap-3); }
.halted { color: var(--overdue-text); font-size: 13px; }
</style>
