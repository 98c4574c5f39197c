import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/outings', component: () => import('./DutyMap.vue'), meta: { title: '执法动态', menu: '总览', section: '指挥调度', order: 4, duty: 'readDuty' } },
] satisfies FeatureRoutes
