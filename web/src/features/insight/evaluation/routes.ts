import type { FeatureRoutes } from '@/frame/routes'

const place = { permission: 'readReports' } as const

export default [
  { path: '/evaluation', component: () => import('./EvaluationPage.vue'), meta: { ...place } },
  { path: '/evaluations', component: () => import('./ConcludedList.vue'), meta: { title: '评估结论', ...place } },
  { path: '/evaluations/:id', component: () => import('./ConcludedFile.vue'), meta: { title: '评估结论', permission: 'readReports' } },
  { path: '/improvements', component: () => import('./ImprovementList.vue'), meta: { title: '改进事项', ...place } },
  { path: '/improvements/:id', component: () => import('./ImprovementFile.vue'), meta: { title: '改进事项', permission: 'readReports' } },
] satisfies FeatureRoutes
