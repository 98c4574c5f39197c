import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/api-keys', component: () => import('./KeyList.vue'), meta: { permission: 'readApiKeys' } },
  { path: '/api-keys/:id', component: () => import('./KeyFile.vue'), meta: { title: '接口密钥', permission: 'readApiKeys' } },
] satisfies FeatureRoutes
