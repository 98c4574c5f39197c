import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/analysis', component: () => import('./AnalysisPage.vue'), meta: { permission: 'readReports' } },
] satisfies FeatureRoutes
