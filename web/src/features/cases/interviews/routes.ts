import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/interviews/:id', component: () => import('./InterviewFile.vue'), meta: { title: '询问笔录', permission: 'readCases' } },
] satisfies FeatureRoutes
