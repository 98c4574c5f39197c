import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/equipment-library', component: () => import('./LibraryList.vue'),
    meta: { title: '资料库', permission: 'readPeople' } },
] satisfies FeatureRoutes
