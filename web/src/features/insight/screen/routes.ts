import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/screen', component: () => import('./CommandScreen.vue'), meta: { permission: 'readDuty', bare: true } },
] satisfies FeatureRoutes
