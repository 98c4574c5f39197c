import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/settings', component: () => import('./SettingsPage.vue'),
    meta: { title: '系统设置', duty: 'manageSettings' } },
] satisfies FeatureRoutes
