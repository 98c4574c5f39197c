<script setup lang="ts">
import { useRoute } from 'vue-router'
import { call, get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'

/** What the links of the mails open: one confirms, the other ends; opening it is all there is to do. */
const route = useRoute()
const code = String(route.params.code)
const ends = route.query.end !== undefined
const load = useLoad(async () => {
  if (!ends) return { name: (await call('POST', `/api/public/follows/${code}/confirm`)).name }
  const { name } = await get(`/api/public/follows/${code}`)
  await call('POST', `/api/public/follows/${code}/end`)
  return { name }
})
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <h1>{{ ends ? '已取消关注' : '已开始关注' }}</h1>
      <p v-if="ends">不会再收到“{{ plainText(data.name) }}”的邮件，您的邮箱已经删除。</p>
      <p v-else>“{{ plainText(data.name) }}”有新的环境信息时会发邮件告诉您，每天最多一封；邮件里的链接可以随时取消。</p>
      <p><RouterLink to="/sources">查企业</RouterLink></p>
    </template>
  </LoadState>
</template>
