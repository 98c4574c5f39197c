import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/credit', component: () => import('./RatingList.vue'), meta: { permission: 'readSources' } },
  { path: '/credit/:id', component: () => import('./RatingFile.vue'), meta: { title: '信用评价', permission: 'readSources' } },
] satisfies FeatureRoutes
