import type { FeatureRoutes } from '@/frame/routes'

export default [
  {
    path: '/indicators',
    component: () => import('./IndicatorPage.vue'),
    meta: { title: '规划指标', permission: 'readReports' },
  },
] satisfies FeatureRoutes
