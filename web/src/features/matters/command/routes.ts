import type { FeatureRoutes } from '@/frame/routes'

const listed = { menu: '总览', section: '指挥调度', duty: 'readDuty' } as const

export default [
  { path: '/joint-sessions', component: () => import('./SessionList.vue'), meta: { title: '会商记录', order: 4.1, ...listed } },
  { path: '/joint-sessions/:id', component: () => import('./SessionFile.vue'), meta: { title: '会商记录', duty: 'readDuty' } },
  { path: '/resolutions', component: () => import('./ResolutionList.vue'), meta: { title: '议定事项', order: 4.2, ...listed } },
  { path: '/resolutions/:id', component: () => import('./ResolutionFile.vue'), meta: { title: '议定事项', duty: 'readDuty' } },
] satisfies FeatureRoutes
