import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/yearly-reports', component: () => import('./YearlyList.vue'), meta: { permission: 'readReports' } },
  { path: '/yearly-reports/:id', component: () => import('./YearlyFile.vue'), meta: { title: '执法统计年报', permission: 'readReports' } },
] satisfies FeatureRoutes
