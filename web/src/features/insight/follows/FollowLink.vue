<script setup lang="ts">
import { useRoute } from 'vue-router'
import { call, get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'

/** The page that the links in the emails open. One link confirms a follow and the other ends it; opening the link is enough. */
const route = useRoute()
const code = String(route.params.code)
const isUnsubscribe = route.query.end !== undefined
const load = useLoad(async () => {
  if (!isUnsubscribe) return { name: (await call('POST', `/api/public/follows/${code}/confirm`)).name }
  const { name } = await get(`/api/public/follows/${code}`)
  await call('POST', `/api/public/follows/${code}/end`)
  return { name }
})
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <h1>{{ isUnsubscribe ? '已取消关注' : '已开始关注' }}</h1>
      <p v-if="isUnsubscribe">您将不再收到“{{ plainText(data.name) }}”的邮件，您的邮箱已删除。</p>
      <p v-else>“{{ plainText(data.name) }}”有新的环境信息时将以邮件通知您，每天最多一封；可通过邮件中的链接随时取消。</p>
      <p><RouterLink to="/sources">查企业</RouterLink></p>
    </template>
  </LoadState>
</template>
