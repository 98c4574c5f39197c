import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/cases/:id/dossier', component: () => import('./DossierPage.vue'), meta: { title: '案卷', permission: 'readCases' } },
] satisfies FeatureRoutes
