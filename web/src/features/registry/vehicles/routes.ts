import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/vehicles', component: () => import('./VehicleList.vue'), meta: { permission: 'readClues' } },
] satisfies FeatureRoutes
