import type { FeatureRoutes } from '@/frame/routes'

const section = { permission: 'readCases' } as const

export default [
  { path: '/oversights', component: () => import('./OversightList.vue'), meta: { ...section,  } },
  { path: '/oversight-findings', component: () => import('./FindingList.vue'), meta: { ...section, title: '稽查问题' } },
  { path: '/oversights/:id', component: () => import('./OversightFile.vue'), meta: { title: '执法稽查', permission: 'readCases' } },
  { path: '/oversight-findings/:id', component: () => import('./FindingFile.vue'), meta: { title: '稽查问题', permission: 'readCases' } },
] satisfies FeatureRoutes
