import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/overview', component: () => import('@/features/insight/boards/FirstPage.vue'), meta: { permission: 'readReports' } },
] satisfies FeatureRoutes
