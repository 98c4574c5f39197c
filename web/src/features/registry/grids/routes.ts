import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/grids', component: () => import('./GridList.vue'), meta: { permission: 'readOwnReports' } },
  { path: '/grids/tree', component: () => import('./GridTree.vue'), meta: { title: '三级网格', permission: 'readOwnReports' } },
  { path: '/grids/patrols/:id', component: () => import('./PatrolRound.vue'), meta: { title: '巡查', permission: 'readOwnReports' } },
] satisfies FeatureRoutes
