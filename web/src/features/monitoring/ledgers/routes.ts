import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/ledgers', component: () => import('./LedgerList.vue'), meta: { permission: 'readReadings' } },
  { path: '/ledgers/import', component: () => import('@/features/registry/imports/ImportPage.vue'), props: { opens: 'ledgers' },
    meta: { title: '导入台账', permission: 'markData' } },
  { path: '/balances', component: () => import('./BalanceList.vue'), meta: { title: '物料衡算', permission: 'readVerdicts' } },
] satisfies FeatureRoutes
