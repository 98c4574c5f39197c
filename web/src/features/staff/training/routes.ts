import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/courses', component: () => import('./CourseList.vue'), meta: { title: '课程', permission: 'readPeople' } },
  { path: '/courses/:id', component: () => import('./CourseFile.vue'), meta: { title: '课程', permission: 'readPeople' } },
  { path: '/training-orders', component: () => import('./OrderList.vue'), meta: { title: '培训点单', permission: 'readPeople' } },
  { path: '/training-orders/:id', component: () => import('./OrderFile.vue'), meta: { title: '培训点单', permission: 'readPeople' } },
  { path: '/training-demand', component: () => import('./DemandBoard.vue'), meta: { title: '培训需求', permission: 'runTraining' } },
  { path: '/training-sessions', component: () => import('./SessionList.vue'), meta: { permission: 'readPeople' } },
  { path: '/training-sessions/:id', component: () => import('./SessionFile.vue'), meta: { title: '培训班', permission: 'readPeople' } },
] satisfies FeatureRoutes
