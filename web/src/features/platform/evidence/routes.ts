import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/evidence', component: () => import('./EvidenceList.vue'),
    meta: { title: '存证', permission: 'readEvidence' } },
  { path: '/evidence/verify', component: () => import('./VerifyBundle.vue'), meta: { title: '核验证据包', permission: 'signedIn' } },
] satisfies FeatureRoutes
