import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/remote-checks', component: () => import('./RemoteList.vue'), meta: { permission: 'readCases' } },
  { path: '/remote-checks/:id', component: () => import('./RemoteFile.vue'), meta: { title: '非现场检查', permission: 'readCases' } },
  { path: '/material-requests', component: () => import('./MaterialList.vue'), meta: { title: '调取材料', permission: 'readOrders' } },
  { path: '/material-requests/:id', component: () => import('./MaterialFile.vue'), meta: { title: '调取材料', permission: 'readOrders' } },
] satisfies FeatureRoutes
