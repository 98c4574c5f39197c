import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/joint-letters', component: () => import('./LetterList.vue'), meta: { title: '联合惩戒', permission: 'readPublicity' } },
  { path: '/joint-letters/:id', component: () => import('./LetterFile.vue'), meta: { title: '联合惩戒函', permission: 'readPublicity' } },
] satisfies FeatureRoutes
