import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/orders', component: () => import('./OrderList.vue'), meta: { permission: 'readOrders' } },
  { path: '/orders/statistics', component: () => import('./OrderStatistics.vue'), meta: { title: '督办统计', permission: 'readOrders' } },
  { path: '/orders/:id', component: () => import('./OrderFile.vue'), meta: { title: '督办单', permission: 'readOrders' } },
  { path: '/orders/:id/answer', component: () => import('./AnswerForm.vue'), meta: { title: '反馈督办', permission: 'answerOrders' } },
] satisfies FeatureRoutes
