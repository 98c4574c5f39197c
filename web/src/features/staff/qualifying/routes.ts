import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/qualifications', component: () => import('./QualificationList.vue'),
    meta: { title: '培训资格', permission: 'readPeople' } },
] satisfies FeatureRoutes
