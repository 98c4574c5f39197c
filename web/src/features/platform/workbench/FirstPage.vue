<script setup lang="ts">
import { defineAsyncComponent, watch } from 'vue'
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import { useInbox } from '@/features/platform/inbox/boxes'
import { useSession } from '@/frame/session'
import { useLoad } from '@/ui/useLoad'
import TodoPage from './TodoPage.vue'

/** The page after signing in. Third parties, guests and the administrators of a new installation begin with a page of their own, unless a box is asked for. */
const ReportedList = defineAsyncComponent(() => import('@/features/matters/third-party-findings/ReportedList.vue'))
const GuestPoints = defineAsyncComponent(() => import('@/features/matters/campaigns/GuestPoints.vue'))
const OpeningGuide = defineAsyncComponent(() => import('@/features/cases/guide/OpeningGuide.vue'))
const [session, route, inbox] = [useSession(), useRoute(), useInbox()]

async function findOwnPage() {
  if (session.post?.enterpriseId || session.post?.role === 'gridWorker') return null
  if (session.may('reportFindings')) return ReportedList
  if (session.may('joinCampaigns')) return GuestPoints
  const administers = session.may('readSettings') && !session.may('readCases')
  return administers && (await get('/api/inbox', { kind: '开通' })).total > 0 ? OpeningGuide : null
}
const { data: ownPage, loading, reload } = useLoad(findOwnPage)
watch(() => session.post?.id, reload)
</script>

<template>
  <template v-if="ownPage && !route.query.box">
    <p v-if="inbox.own" class="own"><RouterLink to="/?box=todo">我的待办 {{ inbox.own }} 件 ›</RouterLink></p>
    <component :is="ownPage" :key="session.post?.id" />
  </template>
  <TodoPage v-else-if="ownPage !== undefined || !loading" :key="session.together ? 'all' : session.post?.id" />
</template>

<style scoped>
.own { margin-bottom: var(--gap-2); font-weight: 600; }
</style>
