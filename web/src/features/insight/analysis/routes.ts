import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/analysis', component: () => import('./AnalysisPage.vue'), meta: { title: '自助分析', menu: '总览', section: '报告', order: 3.1, duty: 'readReports' } },
] satisfies FeatureRoutes
