<script setup lang="ts">
import { ref, watch } from 'vue'
import { download, get } from '@/api/client'
import { usePage } from '@/frame/usePage'
import LoadState from '@/ui/LoadState.vue'
import { perform } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import TableSheet from './TableSheet.vue'

const title = ref<string>()
const id = usePage(() => title.value).param('id')
const load = useLoad(() => get(`/api/shipped-discretion-tables/${id}/sheet`))
watch(load.data, sheet => { title.value = sheet?.title })
const downloadWorkbook = () => perform(() => download(`/api/shipped-discretion-tables/${id}/workbook`), '已下载')
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <article class="card in-column-close">
        <header><h1>{{ data.title }}</h1><el-button @click="downloadWorkbook">下载表格</el-button></header>
        <p class="hint">{{ data.source }}</p>
        <details v-if="data.note" class="box-caution">
          <summary>本表仅供参考，不是任何省份的裁量基准。点击查看来源和待核对的内容。</summary>
          {{ data.note }}
        </details>
        <TableSheet :sheet="{ ...data, note: '' }" />
      </article>
    </template>
  </LoadState>
</template>

<style scoped>
header { display: flex; justify-content: space-between; gap: var(--gap-3); }
</style>
