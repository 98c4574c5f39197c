import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/sites', component: () => import('./SiteList.vue'),
    meta: { permission: 'readReports' } },
  { path: '/sites/import', component: () => import('@/features/registry/imports/ImportPage.vue'), props: { opens: 'site-values-air' },
    meta: { title: '导入点位和数据', permission: 'manageMonitors' } },
  { path: '/sites/:id', component: () => import('./SiteFile.vue'), meta: { title: '监测点位', permission: 'readReports' } },
] satisfies FeatureRoutes
