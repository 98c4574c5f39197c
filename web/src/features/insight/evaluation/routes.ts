import type { FeatureRoutes } from '@/frame/routes'

const place = { menu: '总览', section: '效能评估', duty: 'readReports' } as const

export default [
  { path: '/evaluation', component: () => import('./EvaluationPage.vue'), meta: { title: '效能评估', ...place, order: 5 } },
  { path: '/evaluations', component: () => import('./ConcludedList.vue'), meta: { title: '评估结论', ...place, order: 5.1 } },
  { path: '/evaluations/:id', component: () => import('./ConcludedFile.vue'), meta: { title: '评估结论', duty: 'readReports' } },
  { path: '/improvements', component: () => import('./ImprovementList.vue'), meta: { title: '改进事项', ...place, order: 5.2 } },
  { path: '/improvements/:id', component: () => import('./ImprovementFile.vue'), meta: { title: '改进事项', duty: 'readReports' } },
] satisfies FeatureRoutes
