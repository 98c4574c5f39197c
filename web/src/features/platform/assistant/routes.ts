import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/assistant-calls', component: () => import('./CallList.vue'), meta: { title: '智能助手调用记录', permission: 'readSettings' } },
] satisfies FeatureRoutes
