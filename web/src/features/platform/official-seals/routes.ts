import type { FeatureRoutes } from '@/frame/routes'

const meta = (title: string) => ({ title, permission: 'readCases' } as const)

export default [
  { path: '/official-seals', component: () => import('./SealList.vue'), meta: meta('电子印章') },
  { path: '/official-seals/:id', component: () => import('./SealFile.vue'), meta: meta('电子印章') },
  { path: '/signing-keys', component: () => import('./KeyPage.vue'), meta: { ...meta('签名密钥'), permission: 'manageSeals' } },
  { path: '/stamp-requests', component: () => import('./StampList.vue'), meta: { permission: 'readCases' } },
  { path: '/stamp-requests/:id', component: () => import('./StampFile.vue'), meta: meta('用印申请') },
  { path: '/countersignatures', component: () => import('./CountersignatureList.vue'), meta: meta('文书签名') },
  { path: '/countersignatures/:id', component: () => import('./CountersignatureFile.vue'), meta: meta('文书签名') },
  { path: '/signature', component: () => import('./OwnSignature.vue'), meta: meta('我的签名') },
] satisfies FeatureRoutes
