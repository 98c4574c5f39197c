import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/unjudged', component: () => import('./UnjudgedList.vue'),
    meta: { title: '未判定的数据', permission: 'readReadings' } },
] satisfies FeatureRoutes
