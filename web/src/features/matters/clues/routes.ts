import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/clues', component: () => import('./ClueList.vue'), meta: { permission: 'readOwnReports' } },
  { path: '/clues/new', component: () => import('./RegisterClue.vue'), meta: { title: '登记线索', permission: 'registerClues' } },
  { path: '/clues/import', component: () => import('@/features/registry/imports/ImportPage.vue'), props: { opens: 'assignments' },
    meta: { title: '导入上级交办', permission: 'triageClues' } },
  { path: '/clues/ledger', component: () => import('./ClueLedger.vue'), meta: { title: '线索台账', permission: 'readClues' } },
  { path: '/clue-transfers', component: () => import('./TransferList.vue'), meta: { title: '部门移送', permission: 'readClues' } },
  { path: '/clues/:id', component: () => import('./ClueFile.vue'), meta: { title: '线索', permission: 'readOwnReports' } },
] satisfies FeatureRoutes
