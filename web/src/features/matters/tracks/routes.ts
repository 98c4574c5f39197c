import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/outings', component: () => import('./DutyMap.vue'), meta: { permission: 'readDuty' } },
] satisfies FeatureRoutes
