import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/samplers', component: () => import('./SamplerList.vue'), meta: { permission: 'readReadings' } },
  { path: '/samplers/:id', component: () => import('./SamplerFile.vue'), meta: { title: '自动采样器', permission: 'readReadings' } },
] satisfies FeatureRoutes
