import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/third-party-findings', component: () => import('./ReportedList.vue'), meta: { title: '第三方上报', permission: 'readFindings' } },
  { path: '/third-party-findings/:id', component: () => import('./ReportedFile.vue'), meta: { title: '第三方上报', permission: 'readFindings' } },
] satisfies FeatureRoutes
