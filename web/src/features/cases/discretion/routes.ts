import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/discretion', component: () => import('./DiscretionPage.vue'), meta: { permission: 'readCases' } },
  { path: '/discretion-tables', component: () => import('./TableList.vue'), meta: { title: '本地裁量表和目录', permission: 'readCases' } },
  { path: '/discretion-tables/import', component: () => import('./TableImport.vue'), meta: { title: '导入裁量表', permission: 'dispatchTasks' } },
  { path: '/discretion-tables/sheets', component: () => import('./SheetImport.vue'), meta: { title: '导入本省的裁量表和目录', permission: 'readCases' } },
  { path: '/discretion-tables/:id', component: () => import('./TableFile.vue'), meta: { title: '裁量表', permission: 'readCases' } },
  { path: '/shipped-discretion-tables/:id', component: () => import('./ShippedTable.vue'), meta: { title: '内置裁量表', permission: 'readCases' } },
  { path: '/case-grounds', component: () => import('./GroundList.vue'), meta: { title: '适用清单的决定', permission: 'readCases' } },
] satisfies FeatureRoutes
