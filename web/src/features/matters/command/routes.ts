import type { FeatureRoutes } from '@/frame/routes'

const listed = { permission: 'readDuty' } as const

export default [
  { path: '/joint-sessions', component: () => import('./SessionList.vue'), meta: { title: '会商记录', ...listed } },
  { path: '/joint-sessions/:id', component: () => import('./SessionFile.vue'), meta: { title: '会商记录', permission: 'readDuty' } },
  { path: '/resolutions', component: () => import('./ResolutionList.vue'), meta: { title: '议定事项', ...listed } },
  { path: '/resolutions/:id', component: () => import('./ResolutionFile.vue'), meta: { title: '议定事项', permission: 'readDuty' } },
] satisfies FeatureRoutes
