import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/correct/:id', component: () => import('./CorrectPage.vue'), meta: { title: '更正' } },
  { path: '/corrections', component: () => import('./CorrectionList.vue'), meta: { permission: 'readCases' } },
  { path: '/corrections/:id', component: () => import('./CorrectionFile.vue'), meta: { title: '更正记录' } },
] satisfies FeatureRoutes
