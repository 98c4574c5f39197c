import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/site-differences', component: () => import('./DifferencePage.vue'),
    meta: { title: '部门比对', permission: 'readReports' } },
  { path: '/data-releases', component: () => import('./ReleaseList.vue'),
    meta: { title: '统一发布', permission: 'readReports' } },
  { path: '/data-releases/:id', component: () => import('./ReleaseFile.vue'), meta: { title: '统一发布', permission: 'readReports' } },
] satisfies FeatureRoutes
