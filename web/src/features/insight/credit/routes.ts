import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/credit-batches', component: () => import('./BatchList.vue'), meta: { title: '信用报送', permission: 'readPublicity' } },
  { path: '/credit-batches/:id', component: () => import('./BatchFile.vue'), meta: { title: '信用报送', permission: 'readPublicity' } },
  { path: '/credit-repairs', component: () => import('./RepairList.vue'), meta: { title: '信用修复', permission: 'readPublicity' } },
  { path: '/credit-repairs/:id', component: () => import('./RepairFile.vue'), meta: { title: '信用修复', permission: 'readPublicity' } },
  { path: '/my-penalties', component: () => import('./MyPenalties.vue'), meta: { title: '处罚公示与修复', permission: 'stateDefence' } },
  { path: '/my-penalties/:id', component: () => import('./MyPenalty.vue'), meta: { title: '处罚公示与修复', permission: 'stateDefence' } },
] satisfies FeatureRoutes
