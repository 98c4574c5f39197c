import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/sources/doubles', component: () => import('./DoubleList.vue'), meta: { title: '疑似重复', permission: 'keepSources' } },
] satisfies FeatureRoutes
