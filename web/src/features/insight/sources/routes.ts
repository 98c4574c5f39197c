import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/doubts', component: () => import('./DoubtList.vue'), meta: { title: '公众质疑', permission: 'readClues' } },
  { path: '/doubts/:id', component: () => import('./DoubtFile.vue'), meta: { title: '公众质疑', permission: 'readClues' } },
] satisfies FeatureRoutes
