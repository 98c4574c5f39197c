import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/permit-gaps', component: () => import('./ReportGapList.vue'), meta: { title: '执行报告低于实测', permission: 'readClues' } },
  { path: '/permits', component: () => import('./DueList.vue'), meta: { permission: 'readOrders' } },
  { path: '/permits/:id', component: () => import('./PermitFile.vue'), meta: { title: '排污许可', permission: 'readOrders' } },
  { path: '/permit-reports', component: () => import('./ReportedList.vue'), meta: { title: '执行报告', permission: 'readClues' } },
  { path: '/permit-missing', component: () => import('./UnpermittedList.vue'), meta: { title: '是否应当持证', permission: 'readClues' } },
] satisfies FeatureRoutes
