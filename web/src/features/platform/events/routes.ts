import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/facts', component: () => import('./WaitingFacts.vue'),
    meta: { title: '后台处理', permission: 'manageSettings' } },
] satisfies FeatureRoutes
