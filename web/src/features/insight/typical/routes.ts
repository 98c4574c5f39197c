import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/typical-cases', component: () => import('./TypicalList.vue'), meta: { title: '典型案例', permission: 'readPublicity' } },
  { path: '/typical-cases/:id', component: () => import('./TypicalFile.vue'), meta: { title: '典型案例', permission: 'readPublicity' } },
] satisfies FeatureRoutes
