import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/drills', component: () => import('./DrillList.vue'), meta: { permission: 'readReports' } },
  { path: '/drills/import', component: () => import('@/features/registry/imports/ImportPage.vue'), props: { opens: 'drill-scores' },
    meta: { title: '导入成绩', permission: 'runTraining' } },
  { path: '/drills/:id', component: () => import('./DrillFile.vue'), meta: { title: '练兵比武', permission: 'readReports' } },
] satisfies FeatureRoutes
