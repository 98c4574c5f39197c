import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/paper-templates', component: () => import('./TemplatePage.vue'),
    meta: { permission: 'legalReview' } },
  { path: '/paper-numbers', component: () => import('./NumberRegister.vue'), meta: { title: '文号登记簿', permission: 'readCases' } },
  { path: '/paper-series', component: () => import('./NumberSeries.vue'), meta: { title: '文号格式', permission: 'readCases' } },
] satisfies FeatureRoutes
