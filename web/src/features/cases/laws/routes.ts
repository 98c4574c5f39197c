import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/cases/:id/law', component: () => import('./LawPage.vue'), meta: { title: '法律适用和裁量', permission: 'readCases' } },
] satisfies FeatureRoutes
