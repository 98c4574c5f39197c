import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/year-plans', component: () => import('./PlanList.vue'), meta: { permission: 'readCases' } },
  { path: '/year-plans/:id', component: () => import('./PlanFile.vue'), meta: { title: '检查计划', permission: 'readCases' } },
] satisfies FeatureRoutes
