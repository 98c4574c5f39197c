import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/datasets/:key/rows', component: () => import('./CountedRows.vue'), meta: { title: '统计明细', permission: 'readReports' } },
] satisfies FeatureRoutes
