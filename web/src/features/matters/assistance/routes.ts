import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/assist-requests', component: () => import('./AssistList.vue'), meta: { title: '协助调查', permission: 'readCases' } },
  { path: '/assist-requests/:id', component: () => import('./AssistFile.vue'), meta: { title: '协助调查', permission: 'readCases' } },
] satisfies FeatureRoutes
