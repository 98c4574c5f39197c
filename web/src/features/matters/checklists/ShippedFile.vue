<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import { download, get } from '@/api/client'
import { usePage } from '@/frame/usePage'
import DetailPage from '@/ui/DetailPage.vue'
import LoadState from '@/ui/LoadState.vue'
import { perform } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { dayText } from '@/ui/format'
import BeginButtons from './BeginButtons.vue'
import ChecklistQuestions from './ChecklistQuestions.vue'

/** A checklist that came with the program, as it is in force today. */
const id = String(useRoute().params.id)
const shippedList = useLoad(() => get('/api/shipped-checklists'))
const head = computed(() => shippedList.data.value?.find(one => one.id === id))
const content = useLoad(() => get(`/api/shipped-checklists/${id}/questions`))
usePage(() => content.data.value?.form.title)
const downloadForm = () => perform(() => download(`/api/shipped-checklists/${id}/xlsform`), '已下载')
</script>

<template>
  <LoadState :load="content">
    <template #default="{ data }">
      <DetailPage :title="data.form.title" :subtitle="`${id} 第 ${data.form.version} 版`" :sections="[{ key: 'questions', title: '检查项和写入笔录的语句' }]">
        <template #head><BeginButtons :copy-of="id" revisable /><el-button @click="downloadForm">下载表格（XLSForm）</el-button></template>
        <template #section-questions>
          <p v-if="head" class="hint">
            {{ head.document }}。自 {{ dayText(head.firstDay) }} 起适用于：{{ head.industries || (head.id === 'CK-GEN' ? '尚无行业清单的检查对象' : '各行业的企业自查') }}。
          </p>
          <ChecklistQuestions :content="data" />
        </template>
      </DetailPage>
    </template>
  </LoadState>
</template>
