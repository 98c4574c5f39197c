import type { FeatureRoutes } from '@/frame/routes'

export default [
  {
    path: '/emissions',
    component: () => import('./EmissionPage.vue'),
    meta: { title: '排放与质量', permission: 'readReports' },
  },
] satisfies FeatureRoutes
