import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/interventions', component: () => import('./InterventionList.vue'), meta: { title: '人工干预记录', permission: 'readEvidence' } },
] satisfies FeatureRoutes
