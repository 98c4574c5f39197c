<script setup lang="ts">
import { useRoute } from 'vue-router'
import { download, get } from '@/api/client'
import { words } from '@/api/words'
import WorkflowPage from '@/ui/WorkflowPage.vue'
import LoadState from '@/ui/LoadState.vue'
import { perform } from '@/ui/feedback'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText, shortText, today } from '@/ui/format'
import BeginButtons from './BeginButtons.vue'
import ChecklistQuestions from './ChecklistQuestions.vue'

/** One edition of a bureau's own checklist. For a draft, this page is the preview. */
const id = String(useRoute().params.id)
const content = useLoad(() => get(`/api/checklists/${id}/questions`))
useLive('checklists', () => void content.reload())
const downloadForm = () => perform(() => download(`/api/checklists/${id}/xlsform`), '已下载')
</script>

<template>
  <WorkflowPage :path="`/api/checklists/${id}`" topic="checklists" :title="it => it.title" :subtitle="it => `${it.code} 第 ${it.edition} 版`"
    :state="it => words.ChecklistState[it.state]" :initial="() => ({ firstDay: today() })"
    :own-forms="['edit']" @act="$router.push(`/checklists/${id}/edit`)"
    :facts="it => [
      ['适用行业', it.industries],
      ['适用区域', it.area],
      ['起草', `${it.importedByName}，${shortText(it.importedAt)}`],
      ['生效日期', it.firstDay],
      ['使用至', it.firstDay && it.lastDay && it.lastDay >= it.firstDay ? it.lastDay : null],
    ]">
    <template #default="{ thing }">
      <section v-if="thing.remarks.length" class="remarks">
        <b>导入时的说明</b>
        <p v-for="(one, at) in thing.remarks" :key="at">{{ plainText(one) }}</p>
      </section>
      <p class="gap-above">
        <BeginButtons :copy-of="id" :revisable="!['editing', 'drafted'].includes(thing.state)" />
        <el-button @click="downloadForm">下载表格（XLSForm）</el-button>
      </p>
      <LoadState :load="content"><template #default="{ data }"><ChecklistQuestions :content="data" /></template></LoadState>
    </template>
  </WorkflowPage>
</template>

<style scoped>
.remarks { margin-top: var(--gap-3); padding: var(--gap-2) var(--gap-3); border-left: 3px solid var(--near-text); }
</style>
