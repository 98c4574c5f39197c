import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/rates', component: () => import('./RateList.vue'), meta: { permission: 'readReadings' } },
  { path: '/gaps', component: () => import('./GapList.vue'), meta: { title: '缺失时段', permission: 'readReadings' } },
  { path: '/backfill', component: () => import('./BackfillList.vue'), meta: { title: '自动补数', permission: 'readReadings' } },
  { path: '/coverage', component: () => import('./CoveragePage.vue'), meta: { title: '联网覆盖', permission: 'readReadings' } },
  { path: '/outlets/:id/gaps', component: () => import('./GapCalendar.vue'), meta: { title: '缺数日历', permission: 'readReadings' } },
] satisfies FeatureRoutes
