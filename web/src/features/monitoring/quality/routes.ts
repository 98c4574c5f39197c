import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/quality-checks', component: () => import('./QualityList.vue'), meta: { title: '质控记录', permission: 'readReadings' } },
  { path: '/quality-checks/:id', component: () => import('./QualityFile.vue'), meta: { title: '质控记录', permission: 'readReadings' } },
] satisfies FeatureRoutes
