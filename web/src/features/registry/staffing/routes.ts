import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/opening/people', component: () => import('./OpeningPeople.vue'),
    meta: { title: '人员名单和分工', permission: 'managePeople' } },
] satisfies FeatureRoutes
