import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/readings', component: () => import('./ChartPage.vue'), meta: { title: '历史曲线', permission: 'readReadings' } },
  { path: '/readings/import', component: () => import('@/features/registry/imports/ImportPage.vue'), props: { opens: 'series', alone: true },
    meta: { permission: 'editSources' } },
] satisfies FeatureRoutes
