import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/remedies', component: () => import('./RemedyList.vue'), meta: { permission: 'readCases' } },
  { path: '/remedies/:id', component: () => import('./RemedyFile.vue'), meta: { title: '复议诉讼', permission: 'readCases' } },
  { path: '/review-applications/:id', component: () => import('./ApplicationFile.vue'), meta: { title: '复议申请', permission: 'readCases' } },
] satisfies FeatureRoutes
