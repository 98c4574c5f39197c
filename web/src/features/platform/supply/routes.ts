import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/suppliers', component: () => import('./SupplierPage.vue'), meta: { title: '接入平台', permission: 'manageSettings' } },
] satisfies FeatureRoutes
