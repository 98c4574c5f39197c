import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/duties', component: () => import('./DutyList.vue'), meta: { permission: 'readCases' } },
  { path: '/duties/tree', component: () => import('./DutyTree.vue'), meta: { title: '责任清单进展', permission: 'readCases' } },
  { path: '/duties/:id', component: () => import('./DutyFile.vue'), meta: { title: '责任清单', permission: 'readCases' } },
] satisfies FeatureRoutes
