import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/draws', component: () => import('./DrawList.vue'), meta: { permission: 'readClues' } },
  { path: '/draws/:id', component: () => import('./DrawFile.vue'), meta: { title: '双随机抽查', permission: 'readClues' } },
] satisfies FeatureRoutes
