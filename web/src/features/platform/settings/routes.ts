import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/settings', component: () => import('./SettingsPage.vue'),
    meta: { permission: 'manageSettings' } },
] satisfies FeatureRoutes
