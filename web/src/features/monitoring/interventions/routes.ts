import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/interventions', component: () => import('./InterventionList.vue'), meta: { title: '干预留痕', permission: 'readEvidence' } },
] satisfies FeatureRoutes
