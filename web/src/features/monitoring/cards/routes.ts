import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/cards', component: () => import('./CardList.vue'), meta: { title: '黄红牌', permission: 'readVerdicts' } },
  { path: '/cards/:id', component: () => import('./CardFile.vue'), meta: { title: '黄红牌', permission: 'readVerdicts' } },
] satisfies FeatureRoutes
