import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/linked-measures', component: () => import('./MeasureList.vue'), meta: { title: '联动措施', permission: 'readCases' } },
  { path: '/linked-measures/:id', component: () => import('./MeasureFile.vue'), meta: { title: '联动措施', permission: 'readCases' } },
] satisfies FeatureRoutes
