import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/phone', component: () => import('./PhoneAddress.vue'), meta: { title: '手机端', permission: 'readClues' } },
] satisfies FeatureRoutes
