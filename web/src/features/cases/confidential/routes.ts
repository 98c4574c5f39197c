import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/special-cases', component: () => import('./SpecialList.vue'), meta: { title: '专案', permission: 'readCases' } },
  { path: '/special-cases/:id', component: () => import('./SpecialFile.vue'), meta: { title: '专案', permission: 'readCases' } },
  { path: '/leaderless-cases', component: () => import('./LeaderlessCases.vue'), meta: { title: '待接任的保密专案', permission: 'decideCases' } },
] satisfies FeatureRoutes
