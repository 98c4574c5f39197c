import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/portraits', component: () => import('./PortraitGallery.vue'),
    meta: { title: '画像', permission: 'readReports' } },
  { path: '/portraits/:kind/:key', component: () => import('./PortraitPage.vue'), meta: { title: '画像', permission: 'readReports' } },
] satisfies FeatureRoutes
