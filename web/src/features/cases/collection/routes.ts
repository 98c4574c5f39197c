import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/fines', component: () => import('./FineLedger.vue'), meta: { permission: 'readCases' } },
  { path: '/fines/import', component: () => import('@/features/registry/imports/ImportPage.vue'), props: { opens: 'payments' },
    meta: { title: '导入缴款', permission: 'executeDecisions' } },
] satisfies FeatureRoutes
