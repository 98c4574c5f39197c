import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/relays', component: () => import('./RelayList.vue'), meta: { title: '数据转发', permission: 'readReports' } },
  { path: '/relays/:id', component: () => import('./RelayFile.vue'), meta: { title: '数据转发', permission: 'readReports' } },
] satisfies FeatureRoutes
