import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/transfers', component: () => import('./CrimeList.vue'), meta: { permission: 'readTransfers' } },
  { path: '/crime-transfers/:id', component: () => import('./CrimeFile.vue'), meta: { title: '涉嫌犯罪移送', permission: 'readTransfers' } },
  { path: '/transfer-demands', component: () => import('./DemandList.vue'), meta: { title: '检察意见', permission: 'readTransfers' } },
  { path: '/transfer-demands/:id', component: () => import('./DemandFile.vue'), meta: { title: '检察意见', permission: 'readTransfers' } },
  { path: '/detention-transfers', component: () => import('./DetentionList.vue'), meta: { title: '行政拘留移送', permission: 'readTransfers' } },
  { path: '/detention-transfers/:id', component: () => import('./DetentionFile.vue'), meta: { title: '行政拘留移送', permission: 'readTransfers' } },
  { path: '/referrals', component: () => import('./ReferralList.vue'), meta: { title: '移送其他机关', permission: 'readCases' } },
  { path: '/referrals/:id', component: () => import('./ReferralFile.vue'), meta: { title: '移送其他机关', permission: 'readCases' } },
  { path: '/damage-claims', component: () => import('./DamageList.vue'), meta: { title: '损害赔偿', permission: 'readCases' } },
  { path: '/damage-claims/:id', component: () => import('./DamageFile.vue'), meta: { title: '损害赔偿', permission: 'readCases' } },
] satisfies FeatureRoutes
