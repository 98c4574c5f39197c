import type { FeatureRoutes } from '@/frame/routes'

const section = { permission: 'readReports' } as const

export default [
  { path: '/model-results', component: () => import('./ModelResults.vue'), meta: { title: '模型成效', ...section } },
  { path: '/model-budget', component: () => import('./ClueBudget.vue'), meta: { title: '误报率控制', ...section } },
  { path: '/model-tuning', component: () => import('./WhatIf.vue'), meta: { title: '阈值试算', ...section } },
] satisfies FeatureRoutes
