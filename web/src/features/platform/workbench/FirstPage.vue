<script setup lang="ts">
import { defineAsyncComponent } from 'vue'
import { useSession } from '@/frame/session'
import Workbench from './Workbench.vue'

/** The home page after signing in. It is recreated for each post. */
const EnterpriseHome = defineAsyncComponent(() => import('@/features/platform/home/EnterpriseHome.vue'))
const GridList = defineAsyncComponent(() => import('@/features/registry/grids/GridList.vue'))
const ReportedList = defineAsyncComponent(() => import('@/features/matters/third-party-findings/ReportedList.vue'))
const GuestPoints = defineAsyncComponent(() => import('@/features/matters/campaigns/GuestPoints.vue'))
const AdministratorHome = defineAsyncComponent(() => import('./AdministratorHome.vue'))
const session = useSession()
</script>

<template>
  <EnterpriseHome v-if="session.post?.enterpriseId" :key="session.together ? 'all' : session.post.id" />
  <GridList v-else-if="session.post?.role === 'gridWorker'" />
  <ReportedList v-else-if="session.may('reportFindings')" />
  <GuestPoints v-else-if="session.may('joinCampaigns')" />
  <AdministratorHome v-else-if="session.may('readSettings') && !session.may('readCases')" :key="`administers ${session.post?.id}`" />
  <Workbench v-else :key="session.post?.id" />
</template>
