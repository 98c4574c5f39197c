import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/open-data', component: () => import('./OpenData.vue'), meta: { title: '数据开放', permission: 'readReports' } },
] satisfies FeatureRoutes
