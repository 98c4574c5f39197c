<script setup lang="ts">
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'
import { plainText, shortText } from '@/ui/format'
import CallTexts from './CallTexts.vue'

const session = useSession()
</script>

<template>
  <ListPage name="assistant-calls" path="/api/assistant-calls" search-for="用途、使用人、事项编号"
    :empty="{ title: '暂无调用记录', detail: '智能助手默认关闭，由管理员在系统设置中接入模型后方可使用。每次使用的人员、用途和结果均在此记录。', from: '/settings' }">
    <template #drawer="{ row }">
      <p>{{ plainText(row.person) }}，{{ shortText(row.at) }}</p>
      <p class="hint">模型 {{ plainText(row.model) }}，{{ row.service }}</p>
      <p v-if="row.failure">{{ row.failure }}</p>
      <p v-if="row.result === 'withheld'" class="hint">未发出任何内容。</p>
      <CallTexts v-else-if="session.may('readCases')" :id="row.id" :key="row.id" />
      <p v-else class="hint">收发的内容涉及案情，仅使用人本人、执法负责人和局领导可查看。</p>
    </template>
  </ListPage>
</template>
