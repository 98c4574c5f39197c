import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/publication', component: () => import('./PublicationList.vue'), meta: { permission: 'readPublicity' } },
  { path: '/publication/:id', component: () => import('./PublicationFile.vue'), meta: { title: '决定公开', permission: 'readPublicity' } },
] satisfies FeatureRoutes
