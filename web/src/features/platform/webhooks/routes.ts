import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/webhooks', component: () => import('./HookList.vue'), meta: { title: '事件推送', permission: 'managePeople' } },
  { path: '/webhooks/:id', component: () => import('./HookFile.vue'), meta: { title: '事件推送', permission: 'managePeople' } },
] satisfies FeatureRoutes
