import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/departments', component: () => import('./DepartmentList.vue'), meta: { permission: 'readCases' } },
  { path: '/departments/import', component: () => import('@/features/registry/imports/ImportPage.vue'), props: { opens: 'departments' },
    meta: { title: '导入', permission: 'checkOrders' } },
  { path: '/departments/:id', component: () => import('./DepartmentFile.vue'), meta: { title: '部门', permission: 'readCases' } },
] satisfies FeatureRoutes
