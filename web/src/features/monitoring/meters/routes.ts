import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/meters', component: () => import('./MeterList.vue'), meta: { permission: 'readReadings' } },
  { path: '/meters/violations', component: () => import('./ViolationList.vue'), meta: { title: '治污设施未同步运行', permission: 'readReadings' } },
  { path: '/meters/plants/:enterprise', component: () => import('./PlantPower.vue'), meta: { title: '用电曲线', permission: 'readReadings' } },
  { path: '/control-orders', component: () => import('./ControlList.vue'), meta: { title: '停限产核查', permission: 'readOrders' } },
  { path: '/control-orders/:id', component: () => import('./ControlFile.vue'), meta: { title: '停限产指令', permission: 'readOrders' } },
] satisfies FeatureRoutes
