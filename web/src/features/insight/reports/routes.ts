import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/reports', component: () => import('./ReportList.vue'), meta: { permission: 'readReports' } },
  { path: '/reports/:id', component: () => import('./ReportFile.vue'), meta: { title: '报告', permission: 'readReports' } },
] satisfies FeatureRoutes
