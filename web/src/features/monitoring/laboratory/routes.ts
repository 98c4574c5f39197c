import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/self-monitoring', component: () => import('./PlanList.vue'), meta: { permission: 'readReadings' } },
  { path: '/self-monitoring/units', component: () => import('./PublishedList.vue'), meta: { title: '自行监测和公开', permission: 'readReadings' } },
  { path: '/manual-results', component: () => import('./ResultList.vue'), meta: { title: '手工监测', permission: 'readReadings' } },
] satisfies FeatureRoutes
