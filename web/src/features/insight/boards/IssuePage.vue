<script setup lang="ts">
import { useRoute } from 'vue-router'
import { download, get } from '@/api/client'
import { usePage } from '@/frame/usePage'
import LoadState from '@/ui/LoadState.vue'
import { perform } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { plainText, shortText } from '@/ui/format'

/** The page that the email links to: the text of a report as it was generated, and its files. */
const id = String(useRoute().params.id)
const load = useLoad(() => get(`/api/board-issues/${id}`))
usePage(() => load.data.value?.title)
const exportFile = (format: 'docx' | 'xlsx') => perform(() => download(`/api/board-issues/${id}/file`, { format }))
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <header class="head">
        <h1>{{ plainText(data.title) }}</h1>
        <span class="hint end">{{ shortText(data.madeAt) }} 生成，此后不再变动</span>
        <el-button @click="$router.push(`/analysis?board=${data.boardId}&period=days&from=${data.fromDay}&to=${data.toDay}`)">查看图表和明细</el-button>
        <el-button @click="exportFile('xlsx')">下载 Excel</el-button>
        <el-button type="primary" @click="exportFile('docx')">下载 Word</el-button>
      </header>
      <article class="card">
        <section v-for="(one, at) in data.sections" :key="at"><h2>{{ plainText(one.heading) }}</h2><p>{{ plainText(one.text) }}</p></section>
      </article>
    </template>
  </LoadState>
</template>

<style scoped src="../analysis/head.css"></style>
<style scoped>
article { display: flex; flex-direction: column; gap: var(--gap-4); }
p { max-width: 60em; }
</style>
