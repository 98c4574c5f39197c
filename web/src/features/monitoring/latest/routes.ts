import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/readings/latest', component: () => import('./LatestPage.vue'), meta: { permission: 'readReadings' } },
] satisfies FeatureRoutes
