import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/checklists', component: () => import('./ChecklistList.vue'),
    meta: { permission: 'readClues' } },
  { path: '/checklists/import', component: () => import('./ChecklistImport.vue'), meta: { title: '导入检查清单', permission: 'dispatchTasks' } },
  { path: '/checklists/:id', component: () => import('./ChecklistFile.vue'), meta: { title: '检查清单', permission: 'readClues' } },
  { path: '/checklists/:id/edit', component: () => import('./ChecklistEdit.vue'), meta: { title: '修改检查清单', permission: 'dispatchTasks' } },
  { path: '/shipped-checklists/:id', component: () => import('./ShippedFile.vue'), meta: { title: '内置清单', permission: 'readClues' } },
] satisfies FeatureRoutes
