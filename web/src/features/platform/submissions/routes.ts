import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/submissions', component: () => import('./SubmissionList.vue'), meta: { permission: 'answerOrders' } },
  { path: '/submissions/:id', component: () => import('./SubmissionFile.vue'), meta: { title: '报送件', permission: 'answerOrders' } },
  { path: '/receipts', component: () => import('./ReceiptList.vue'), meta: { title: '报送回执', permission: 'answerOrders' } },
  { path: '/receipts/:id', component: () => import('./ReceiptPage.vue'), meta: { title: '报送回执', permission: 'readOrders' } },
] satisfies FeatureRoutes
