import type { FeatureRoutes } from '@/frame/routes'

const section = { permission: 'readReports' } as const

export default [
  { path: '/laboratories', component: () => import('./StationList.vue'), meta: { ...section,  } },
  { path: '/laboratories/import', component: () => import('@/features/registry/imports/ImportPage.vue'), props: { opens: 'accredited-items' },
    meta: { title: '导入认定项目', permission: 'manageMonitors' } },
  { path: '/laboratories/:id', component: () => import('./StationFile.vue'), meta: { title: '监测站', permission: 'readReports' } },
  { path: '/lab-samples', component: () => import('./LabSampleList.vue'), meta: { ...section, title: '实验室样品' } },
  { path: '/lab-samples/:id', component: () => import('./LabSampleFile.vue'), meta: { title: '实验室样品', permission: 'readReports' } },
] satisfies FeatureRoutes
