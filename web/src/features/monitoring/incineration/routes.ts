import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/incineration', component: () => import('./PlantList.vue'), meta: { permission: 'readReadings' } },
  { path: '/incineration/:id', component: () => import('./PlantPage.vue'), meta: { title: '焚烧厂', permission: 'readReadings' } },
] satisfies FeatureRoutes
