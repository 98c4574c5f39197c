import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/linkage', component: () => import('./LinkagePage.vue'), meta: { permission: 'readClues' } },
  { path: '/alert-modes', component: () => import('./AlertList.vue'), meta: { title: '平战结合', permission: 'readClues' } },
  { path: '/alert-modes/:id', component: () => import('./AlertFile.vue'), meta: { title: '战时', permission: 'readClues' } },
] satisfies FeatureRoutes
