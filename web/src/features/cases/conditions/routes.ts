import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/case-conditions', component: () => import('./CaseConditions.vue'), meta: { title: '办案条件', permission: 'readCases' } },
] satisfies FeatureRoutes
