import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/air', component: () => import('./AirPage.vue'), meta: { permission: 'readReports' } },
  { path: '/water', component: () => import('./WaterPage.vue'), meta: { permission: 'readReports' } },
] satisfies FeatureRoutes
