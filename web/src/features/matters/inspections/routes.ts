import type { FeatureRoutes } from '@/frame/routes'

export default [
  { path: '/inspections', component: () => import('./RecordList.vue'), meta: { permission: 'readClues' } },
  { path: '/inspections/:id', component: () => import('./RecordFile.vue'), meta: { title: '检查笔录', permission: 'readClues' } },
] satisfies FeatureRoutes
