import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/marks', component: () => import('./MarkList.vue'), meta: { permission: 'readReadings' } },
  { path: '/marks/desk', component: () => import('./MarkDesk.vue'), meta: { title: '标记填报', permission: 'readReadings' } },
  { path: '/marks/:id', component: () => import('./MarkFile.vue'), meta: { title: '标记', permission: 'readReadings' } },
] satisfies FeatureRoutes
