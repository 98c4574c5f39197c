<script setup lang="ts">
import { call } from '@/api/client'
import ListPage from '@/ui/ListPage.vue'
import { perform, confirmAction } from '@/ui/feedback'
import { plainText } from '@/ui/format'
import PaperUpload from './PaperUpload.vue'

async function remove(filter: { batch?: string }) {
  const batch = filter.batch ?? ''
  if (!await confirmAction(`删除“${batch}”批次文书的文字和核查结果？删除后不能恢复。`, '删除')) return
  await perform(async () => {
    await call('POST', '/api/paper-checks/remove-batch', { batch })
    filter.batch = ''
  }, '已删除')
}
</script>

<template>
  <ListPage name="paper-checks" path="/api/paper-checks" search-for="文件、当事人、文号、问题" :initial="{ batch: '' }"
    :row-path="row => `/paper-checks/${row.id}`" :empty="{ title: '尚未核查过文书', detail: '上传或粘贴一份决定书，即可核查条款、金额和期限上的问题。' }">
    <template #above="{ filter }">
      <PaperUpload @batch="name => { filter.q = ''; filter.batch = name }" />
      <p v-if="filter.batch" class="batch">
        <span>仅看本批：<b>{{ plainText(filter.batch) }}</b></span>
        <button type="button" class="as-link" @click="filter.batch = ''">查看全部</button>
        <button type="button" class="as-link" @click="remove(filter)">删除本批</button>
      </p>
    </template>
    <template #cell-batch="{ row }">
      <RouterLink v-if="row.batch" :to="{ path: '/paper-checks', query: { batch: row.batch } }" @click.stop>{{ plainText(row.batch) }}</RouterLink>
      <span v-else class="hint">单份</span>
    </template>
    <template #foot><span class="hint">仅核对文书的文字。“未见问题”不表示处罚合法。</span></template>
  </ListPage>
</template>

<style scoped>
.batch { display: flex; flex-wrap: wrap; gap: var(--gap-3); margin: 0 var(--gap-4) var(--gap-2); }
</style>
