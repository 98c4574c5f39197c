import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/measures', component: () => import('./MeasureCounts.vue'), meta: { title: '措施统计', permission: 'readCases' } },
  { path: '/measures/counted', component: () => import('./CountedList.vue'), meta: { title: '措施清单', permission: 'readCases' } },
  { path: '/daily-fines', component: () => import('./DailyFineList.vue'), meta: { title: '按日连续处罚', permission: 'readCases' } },
  { path: '/seizures', component: () => import('./SeizureList.vue'), meta: { permission: 'readCases' } },
  { path: '/seizures/:id', component: () => import('./SeizureFile.vue'), meta: { title: '查封扣押', permission: 'readCases' } },
  { path: '/curbs', component: () => import('./CurbList.vue'), meta: { title: '限产停产', permission: 'readCases' } },
  { path: '/curbs/:id', component: () => import('./CurbFile.vue'), meta: { title: '限产停产', permission: 'readCases' } },
  { path: '/preservations', component: () => import('./PreservationList.vue'), meta: { title: '先行登记保存', permission: 'readCases' } },
  { path: '/preservations/:id', component: () => import('./PreservationFile.vue'), meta: { title: '先行登记保存', permission: 'readCases' } },
  { path: '/my-cases/:id/measures', component: () => import('./MyMeasures.vue'), meta: { title: '查封扣押和限产停产', permission: 'stateDefence' } },
] satisfies FeatureRoutes
