import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/problems', component: () => import('./ProblemList.vue'), meta: { title: '交办问题', permission: 'readOrders' } },
  { path: '/problems/import', component: () => import('@/features/registry/imports/ImportPage.vue'), props: { opens: 'problems' },
    meta: { title: '导入', permission: 'checkOrders' } },
  { path: '/problems/:id', component: () => import('./ProblemFile.vue'), meta: { title: '问题', permission: 'readOrders' } },
] satisfies FeatureRoutes
