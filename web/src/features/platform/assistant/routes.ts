import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/assistant-calls', component: () => import('./CallList.vue'), meta: { permission: 'readSettings' } },
] satisfies FeatureRoutes
