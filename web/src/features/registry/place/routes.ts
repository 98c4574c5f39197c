import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/opening/place', component: () => import('./PlacePage.vue'),
    meta: { title: '行政区划', permission: 'managePeople' } },
] satisfies FeatureRoutes
