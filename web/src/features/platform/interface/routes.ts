import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/interface', component: () => import('./InterfacePage.vue'), meta: { title: '接口说明', permission: 'readSettings' } },
] satisfies FeatureRoutes
