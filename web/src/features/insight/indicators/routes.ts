import type { FeatureRoutes } from '@/frame/routes'

export default [
  {
    path: '/indicators',
    component: () => import('./IndicatorPage.vue'),
    meta: { title: '规划指标', menu: '总览', section: '效能评估', order: 5.3, duty: 'readReports' },
  },
] satisfies FeatureRoutes
