import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/facts', component: () => import('./WaitingFacts.vue'),
    meta: { title: '后台处理', menu: '系统', section: '运行状况', order: 3, duty: 'manageSettings' } },
] satisfies FeatureRoutes
