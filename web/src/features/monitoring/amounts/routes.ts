import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/amounts', component: () => import('./AmountList.vue'), meta: { title: '排放量', permission: 'readReadings' } },
  { path: '/flow-bases', component: () => import('./FlowBasisList.vue'), meta: { title: '流量基准', permission: 'readReadings' } },
] satisfies FeatureRoutes
