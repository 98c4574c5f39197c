import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/tracings', component: () => import('./TracingList.vue'),
    meta: { permission: 'readReports' } },
  { path: '/tracings/:id', component: () => import('./TracingFile.vue'), meta: { title: '溯源', permission: 'readReports' } },
] satisfies FeatureRoutes
