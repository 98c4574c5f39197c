import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/elements', component: () => import('./ElementPage.vue'), meta: { permission: 'readReports' } },
] satisfies FeatureRoutes
